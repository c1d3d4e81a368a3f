package org.etcdbench.core.driver;

import org.etcdbench.core.scenario.DriverKind;

class LeanDriverIT extends OpenEtcdDriverContract {

  @Override
  DriverKind kind() {
    return DriverKind.LEAN;
  }
}
