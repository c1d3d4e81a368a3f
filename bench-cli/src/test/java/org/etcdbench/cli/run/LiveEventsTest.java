package org.etcdbench.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.etcdbench.cli.console.TestTerminal;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.runner.RunPreview;
import org.junit.jupiter.api.Test;

class LiveEventsTest {
  private final ManualTime time = new ManualTime();
  private final TestTerminal terminal = new TestTerminal(80, 24);

  private LiveEvents show(int variants, Duration expected) throws ProfileException {
    String text =
        "measurement: { iterations: 1, time: 9m }\nscenarios: [{ operation: put, rate: 10 }]";
    Plan plan = Profiles.parse("p.yaml", text, List.of(), MemberNames.ours());
    return LiveEvents.show(
        new LiveStatus(Objects.requireNonNull(terminal.screen().display())),
        new RunPreview(Collections.nCopies(variants, plan), expected, List.of(), List.of()),
        time);
  }

  private String progressAfter(int seconds) {
    time.advance(Duration.ofSeconds(seconds));
    terminal.tick();
    return terminal.rows().get(1);
  }

  @Test
  void anObservationCountsDownItsOwnLengthFromTheStartOfTheLoad() throws ProfileException {
    LiveEvents events = show(1, Duration.ofSeconds(560));
    assertThat(progressAfter(7)).startsWith("00:09:13 left");

    events.loadStarted();

    assertThat(progressAfter(1)).startsWith("00:08:59 left");
  }

  @Test
  void theRecoveryOfARunLeavesTheTimeOfAllLaterRunsOfAllVariants() throws ProfileException {
    LiveEvents events = show(2, Duration.ofMinutes(8));
    events.runStarted(2);
    events.loadStarted();

    events.calm(Duration.ofSeconds(20));

    assertThat(progressAfter(0)).startsWith("00:06:20 left");
  }
}
