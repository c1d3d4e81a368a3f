package org.etcdbench.core.run.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.DisturbStep.SeenChange.Kind;
import org.junit.jupiter.api.Test;

class OutageExemptionsTest {
  private final OutageExemptions exemptions = new OutageExemptions();
  private final List<SeenChange> seen = new ArrayList<>();

  private boolean grantAt(int seconds, Kind... changes) {
    for (Kind kind : changes) {
      seen.add(new SeenChange(seconds, "", kind, "m1"));
    }
    return exemptions.grant(seen, Duration.ofSeconds(seconds).toNanos());
  }

  @Test
  void slowReadsWithoutAnOutagePauseTheLoad() {
    assertThat(grantAt(1)).isFalse();
    assertThat(grantAt(2, Kind.ADDED)).isFalse();
  }

  @Test
  void aMemberThatStaysDownExplainsSlowReadsOnlyOnce() {
    assertThat(grantAt(1, Kind.STOPPED_RESPONDING, Kind.BECAME_LEADER)).isTrue();
    assertThat(grantAt(2)).isFalse();
  }

  @Test
  void theFourthElectionInAMinutePausesTheLoad() {
    assertThat(List.of(10, 20, 30, 40, 75).stream().map(at -> grantAt(at, Kind.BECAME_LEADER)))
        .containsExactly(true, true, true, false, true);
  }
}
