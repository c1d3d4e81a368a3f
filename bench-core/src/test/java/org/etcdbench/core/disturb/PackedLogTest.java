package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.scenario.Outcome;
import org.junit.jupiter.api.Test;

class PackedLogTest {
  @Test
  void requestsOfAnotherWorkerKeepTheirMemberTimeAndOutcome() {
    List<String> members = List.of("m1", "m2");
    RequestLog other = new RequestLog();
    other.add("m2", 5_000, Outcome.OK, 2_000);
    other.add("m1", 3_000, Outcome.TIMEOUT, 9_000);
    other.add("m1", 8_000, Outcome.OK, 1_000);
    RequestLog own = new RequestLog();

    own.addAll(other.packed(members), members, 100_000);

    assertThat(own.successes("m2", 0, 200_000)).containsExactly(107_000);
    assertThat(own.successes("m1", 0, 200_000)).containsExactly(109_000);
    assertThat(own.failures("m1", 103_000, 103_001)).containsExactly(1, 1);
  }
}
