package org.etcdbench.core.driver;

import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.tier.SystemTest;

/** The lean driver keeps all that over TLS, and as a user. */
@SystemTest
class LeanDriverSecuredIT extends SecuredEtcdDriverContract {

  @Override
  DriverKind kind() {
    return DriverKind.LEAN;
  }
}
