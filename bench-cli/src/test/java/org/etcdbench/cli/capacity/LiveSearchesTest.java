package org.etcdbench.cli.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.TestTerminal;
import org.etcdbench.cli.run.LiveStatus;
import org.etcdbench.cli.run.TestNames;
import org.etcdbench.core.capacity.Bounds;
import org.etcdbench.core.capacity.Proposal;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.time.ManualTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LiveSearchesTest {
  private static final Duration TRIAL = Duration.ofSeconds(40);

  private final ManualTime time = new ManualTime();
  private final TestTerminal terminal = new TestTerminal(80, 24);
  private List<Scenario> tests;
  private LiveSearches searches;

  @BeforeEach
  void startTheFirstOfTwoSearchesOfThreeMinutes() throws ProfileException {
    String text = "members: [3, 5]\nscenarios: [{ operation: put, rate: 100 }]";
    Plan plan = Profiles.parse("p.yaml", text, List.of(), MemberNames.ours());
    tests = plan.scenarios();
    searches =
        new LiveSearches(
            new LiveStatus(Objects.requireNonNull(terminal.screen().display())),
            new CapacityProgress(new Messages(terminal.streams().err(), false)),
            new TestNames(plan, ScenarioKey.RATE),
            Duration.ofMinutes(6),
            time);
    searches.searchStarted(tests.get(0), 1, 2);
  }

  private String screenAfter(Duration duration) {
    time.advance(duration);
    terminal.tick();
    return String.join("\n", terminal.rows());
  }

  @Test
  void aSearchThatEndsEarlyShortensTheTimeLeftAndKeepsItsRatesOnTheScreen() {
    assertThat(screenAfter(Duration.ofSeconds(1))).contains("00:05:59 left");

    searches.searchEnded(
        new CapacityResult(
            tests.get(0),
            1,
            List.of(),
            null,
            620.0,
            900.0,
            true,
            CapacityResult.End.COMPLETE,
            "",
            List.of(),
            null));
    searches.searchStarted(tests.get(1), 2, 2);

    assertThat(screenAfter(Duration.ofSeconds(1)))
        .contains("00:02:59 left", "620/s passed", "900/s failed");
  }

  @Test
  void aTrialThatExceedsTheTimeOfItsSearchExtendsTheTimeLeft() {
    time.advance(Duration.ofSeconds(170));

    searches.trialStarted(
        new Proposal(750, TRIAL, TRIAL, TrialReason.CONFIRM), new Bounds(null, null));

    assertThat(screenAfter(Duration.ZERO)).contains("00:03:40 left", "750/s");
  }
}
