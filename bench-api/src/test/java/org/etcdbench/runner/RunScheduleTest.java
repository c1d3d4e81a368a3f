package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OpenSamples;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class RunScheduleTest {

  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final RunGoal FIVE_PERCENT = new RunGoal(5.0, LIMIT);

  private final ManualTime time = new ManualTime();

  @Test
  void startsNoRepetitionThatWouldExceedTheTimeLimit() {
    assertThat(runs(new RunGoal(null, LIMIT), 1000, Duration.ofSeconds(70), 0)).isEqualTo(8);
  }

  @Test
  void makesTheRequiredRunsEvenAfterTheTimeLimit() {
    RunGoal goal = new RunGoal(null, LIMIT);
    RunSchedule schedule =
        new RunSchedule(Optional.of(goal), new RunSchedule.Bounds(0, 5, 8, 8, 1000), time);

    for (int done = 1; done <= 5; done++) {
      time.advance(Duration.ofMinutes(6));
      assertThat(schedule.expectedRuns(result(goal, done, 0), done)).isEqualTo(5);
    }
  }

  @Test
  void doesNotExpectTheWarmUpInFurtherRepetitions() {
    RunGoal goal = new RunGoal(null, LIMIT);
    RunSchedule schedule =
        new RunSchedule(Optional.of(goal), new RunSchedule.Bounds(0, 0, 3, 4, 1000), time);

    time.advance(Duration.ofMinutes(5));
    schedule.runStarted(ResultSamples.put(3), 1, 1, 4);
    time.advance(Duration.ofMinutes(1));

    assertThat(schedule.expectedRuns(result(goal, 1, 0), 1)).isEqualTo(5);
  }

  @Test
  void allowsReplacementsOnlyWhileTwoRepetitionsFitTheTimeLimit() {
    RunGoal goal = new RunGoal(null, LIMIT);
    RunSchedule schedule =
        new RunSchedule(Optional.of(goal), new RunSchedule.Bounds(0, 0, 3, 3, 1000), time);

    time.advance(Duration.ofMinutes(3));
    assertThat(schedule.expectedRuns(result(goal, 1, 0), 1)).isEqualTo(3);
    assertThat(schedule.hasTimeForReplacements()).isTrue();

    time.advance(Duration.ofMinutes(3));
    assertThat(schedule.expectedRuns(result(goal, 2, 0), 2)).isEqualTo(3);
    assertThat(schedule.hasTimeForReplacements()).isFalse();
  }

  @Test
  void neverExceedsTheAnnouncedRuns() {
    assertThat(runs(new RunGoal(null, LIMIT), 4, Duration.ofSeconds(1), 0)).isEqualTo(4);
  }

  @Test
  void stopsAfterTenRunsIfTheyAgree() {
    assertThat(runs(FIVE_PERCENT, 1000, Duration.ofSeconds(1), 0.01)).isEqualTo(10);
    assertThat(PrecisionStatus.of(result(FIVE_PERCENT, 10, 0.01)).orElseThrow().describe())
        .startsWith("±5% reached after 10 runs. Widest interval: ±0.");
  }

  @Test
  void continuesUntilNoisyRunsArePreciseEnough() {
    int runs = runs(FIVE_PERCENT, 1000, Duration.ofSeconds(1), 0.1);

    assertThat(runs).isBetween(20, 26);
    assertThat(PrecisionStatus.of(result(FIVE_PERCENT, runs, 0.1)).orElseThrow().reached())
        .isTrue();
  }

  @Test
  void saysHowManyRunsAreMissingWhenTheTimeIsUp() {
    assertThat(runs(FIVE_PERCENT, 1000, Duration.ofSeconds(95), 0.1)).isEqualTo(6);
    assertThat(PrecisionStatus.of(result(FIVE_PERCENT, 6, 0.1)).orElseThrow().describe())
        .matches(
            "±5% not reached after 6 runs\\. Widest interval: .+ It takes roughly \\d\\d more runs\\.");
  }

  @Test
  void addsNoRunsToThoseOfTheProfileIfNoHeadlineFigureIsValid() {
    Finding invalid = new Finding(Finding.Code.ERRORS, "requests failed");

    assertThat(runs(FIVE_PERCENT, 1000, Duration.ofSeconds(1), 0.1, invalid)).isEqualTo(3);
    assertThat(PrecisionStatus.of(result(FIVE_PERCENT, 3, 0.1, invalid)).orElseThrow().describe())
        .endsWith("more runs would not help.");
  }

  private int runs(RunGoal goal, int most, Duration each, double noise, Finding... findings) {
    RunSchedule schedule =
        new RunSchedule(Optional.of(goal), new RunSchedule.Bounds(0, 0, 3, 4, most), time);
    int done = 0;
    while (done < schedule.expectedRuns(result(goal, done, noise, findings), done)) {
      time.advance(each);
      done++;
    }
    return done;
  }

  /** Runs that are alternately faster and slower than their mean by the share {@code noise}. */
  private static BenchResult result(RunGoal goal, int runs, double noise, Finding... findings) {
    ResultSamples samples = new ResultSamples();
    Scenario test = ResultSamples.put(3);
    if (runs > 0) {
      samples.row(
          test,
          IntStream.rangeClosed(1, runs)
              .mapToObj(
                  run ->
                      samples.run(
                          run, List.of(iteration(run % 2 == 0 ? 1 + noise : 1 - noise)), findings))
              .toList());
    }
    BenchResult built = samples.build();
    return RecordBuilder.copyOf(built)
        .with(
            BenchResult::profile,
            RecordBuilder.copyOf(ResultParts.profile("quick", "", List.of()))
                .with(BenchResult.ProfileSource::goal, goal)
                .build())
        .build();
  }

  private static IterationResult iteration(double factor) {
    long latencyNs = 1_000_000;
    long count = 1000;
    Histogram histogram = Latency.newHistogram();
    histogram.recordValueWithCount(latencyNs, count);
    Latency latency = Latency.of(histogram, latencyNs * count, latencyNs, latencyNs);
    long windowNs = Math.round(1e9 / factor);
    return ResultParts.iteration(
            windowNs, List.of(new OutcomeResult(Outcome.OK, latency, latency, null)))
        .with(
            IterationResult::generator,
            OpenSamples.generator(windowNs, count, ResultParts.schedule(count, count, 0, 0, 0, 1)))
        .build();
  }
}
