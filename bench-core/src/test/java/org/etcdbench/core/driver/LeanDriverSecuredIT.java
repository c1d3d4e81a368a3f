package org.etcdbench.core.driver;

import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.testing.tier.SystemTest;

/** Runs the driver contract for the lean driver with TLS and authentication. */
@SystemTest
class LeanDriverSecuredIT extends SecuredEtcdDriverContract {

  @Override
  DriverKind kind() {
    return DriverKind.LEAN;
  }
}
