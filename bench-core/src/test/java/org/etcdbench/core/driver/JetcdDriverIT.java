package org.etcdbench.core.driver;

import org.etcdbench.core.scenario.DriverKind;

class JetcdDriverIT extends OpenEtcdDriverContract {

  @Override
  DriverKind kind() {
    return DriverKind.JETCD;
  }
}
