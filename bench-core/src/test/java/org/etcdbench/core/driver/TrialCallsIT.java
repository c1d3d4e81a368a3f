package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** {@code .ci/projects} covers the versions that conflict. */
class TrialCallsIT {
  @Test
  void findsNoConflictInTheVersionsOfThisBuild() throws InterruptedException {
    assertThat(TrialCalls.conflictOfDrivers()).isEmpty();
    assertThat(TrialCalls.conflictOfJetcd()).isEmpty();
  }
}
