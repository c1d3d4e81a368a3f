package org.etcdbench.core.driver;

import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.testing.tier.SystemTest;

/** Runs the driver contract for jetcd with TLS and authentication. */
@SystemTest
class JetcdDriverSecuredIT extends SecuredEtcdDriverContract {

  @Override
  DriverKind kind() {
    return DriverKind.JETCD;
  }
}
