package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.core.result.MachineUse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BusyMachineTest {

  @ParameterizedTest
  @CsvSource({
    "10, 0, 0, true, false",
    "55, 0, 0, true, true",
    "55, 0, 1, true, false",
    "20, 25, 0, true, true",
    "55, 0, 0, false, false",
    "95, 0, 0, false, true"
  })
  void warnsOnlyIfOthersLeaveTooLittleCpu(
      double busyPct, double stolenPct, double ownCpus, boolean membersHere, boolean warns) {
    MachineUse machine = new MachineUse(2, busyPct, stolenPct, null);

    assertThat(BusyMachine.warning(machine, ownCpus, membersHere).isPresent()).isEqualTo(warns);
  }
}
