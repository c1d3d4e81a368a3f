package org.etcdbench.core.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TurnoverTest {
  private static final long COUNT = 10;

  @Test
  void theKeyCountIsConstantAndEveryDeletionFindsAKey() {
    Turnover turnover = new Turnover(COUNT, 3, 5, WorkerShare.ALL);
    Set<Long> existing = new HashSet<>();
    for (long number = 0; number < COUNT; number++) {
      existing.add(number);
    }
    for (int i = 0; i < 1000; i++) {
      long turn = turnover.next();
      boolean makes = turnover.kindOf(turn) == 3;
      long number = turnover.numberOf(turn);

      assertThat(makes ? existing.add(number) : existing.remove(number)).isTrue();
      assertThat(existing).hasSizeBetween((int) COUNT, (int) COUNT + 1);
      for (long place = 0; place < COUNT; place++) {
        assertThat(existing).contains(turnover.liveKeyNumber(place));
      }
    }
  }
}
