package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CatchUpTest {
  private static final long MS = Duration.ofMillis(1).toNanos();

  /** A leader that has 10 million entries and writes 1,000 more each second. */
  private static long leaderAt(long ms) {
    return 10_000_000 + ms;
  }

  @Test
  void aLearnerIsPromotableLongBeforeItCatchesUp() {
    CatchUp joining = new CatchUp();
    for (long ms = 0; ms <= 20_000; ms += 100) {
      joining.leader(ms * MS, leaderAt(ms));
      // the learner receives a million entries per second
      long has = Math.min(leaderAt(ms), ms * 1000);
      joining.learner(ms * MS, has, has);
    }

    assertThat(joining.promotableNs().orElseThrow()).isEqualTo(9_100 * MS);
    assertThat(joining.caughtUpNs().orElseThrow()).isBetween(9_900 * MS, 10_100 * MS);
  }

  @Test
  void doesNotSayThatAMemberHasAllDataWhichStaysBehind() {
    CatchUp joining = new CatchUp();
    for (long ms = 0; ms <= 20_000; ms += 100) {
      joining.leader(ms * MS, leaderAt(ms));
      joining.learner(ms * MS, leaderAt(ms), leaderAt(ms) - 1_500);
    }

    assertThat(joining.promotableNs()).isPresent();
    assertThat(joining.caughtUpNs()).isEmpty();
  }

  @Test
  void reportsNoProgressWithoutALeader() {
    CatchUp joining = new CatchUp();
    joining.learner(0, 5, 5);

    assertThat(joining.promotableNs()).isEmpty();
  }
}
