package org.etcdbench.core.driver;

import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.tier.SystemTest;

/** jetcd keeps all that over TLS, and as a user. */
@SystemTest
class JetcdDriverSecuredIT extends SecuredEtcdDriverContract {

  @Override
  DriverKind kind() {
    return DriverKind.JETCD;
  }
}
