package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.core.load.FakeDriver;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.checks.ClusterEdges;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.SimulatedTime;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.SpillFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests, in simulated time, what a long run saves before it ends. */
class LongRunTest {
  private static final String NO_WARMUP = "warmup: { iterations: 0 }, ";
  private static final String LONG = "measurement: { iterations: 1, time: 130s }, ";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        NO_WARMUP + LONG + "operation: put, target: all, load: 3/3",
        NO_WARMUP + LONG + "operation: put, rate: 20, arrival: poisson",
        NO_WARMUP + LONG + "mix: [{ operation: put, rate: 20 }, { operation: range, rate: 0.5 }]",
        NO_WARMUP
            + LONG
            + "load: 2/2, mix: [{ operation: put, share: 50 }, { operation: range, share: 50 }]",
        NO_WARMUP + "operation: put, phases: [{ rate: 9, time: 30500ms }, { rate: 20, time: 100s }]"
      })
  void endsWithTheSameResultAsWithoutSaving(String test) throws Exception {
    Run saving = new Run(test).savingAt(62, 92, 122).execute();
    Run plain = new Run(test).execute();

    assertThat(saving.saved).hasSize(3);
    assertThat(plain.saved).isEmpty();
    assertThat(saving.figures).isEqualTo(plain.figures);
    assertThat(saving.intervals).isEqualTo(plain.intervals);
    assertThat(saving.points).isEqualTo(plain.points);
    assertThat(saving.provisional)
        .hasSizeBetween(105, 108)
        .isEqualTo(plain.points.subList(0, saving.provisional.size()));
  }

  @Test
  void savesAllButItsLastSecondsAsAnInterruptedRun() throws Exception {
    String mix = "mix: [{ operation: put, rate: 15 }, { operation: range, rate: 5 }]";

    Run run = new Run(NO_WARMUP + LONG + "arrival: constant, " + mix).savingAt(62, 92).execute();

    MeasuredRun last = run.saved.get(1);
    assertThat(last.run().findings())
        .extracting(Finding::code)
        .containsExactly(Finding.Code.INTERRUPTED);
    IterationResult iteration = last.run().measured().get(0);
    assertThat(iteration.windowNs()).isEqualTo(Duration.ofSeconds(77).toNanos());
    assertThat(iteration.requests()).isEqualTo(77 * 20);
    assertThat(last.parts().stream().mapToLong(part -> part.measured().get(0).requests()))
        .hasSize(2)
        .satisfies(counts -> assertThat(counts.get(0) + counts.get(1)).isEqualTo(77 * 20));
  }

  @Test
  void trimsAnUnsteadyStartThatWasAlreadyReleased() throws Exception {
    String test =
        "warmup: { gate: steady, window: 10s, limit: 20s }, " + LONG + "operation: put, load: 1/1";
    Duration slow = Duration.ofSeconds(40);

    Run saving = new Run(test).slowUntil(slow).savingAt(62, 92).execute();
    Run plain = new Run(test).slowUntil(slow).execute();

    assertThat(saving.saved).hasSize(2);
    assertThat(saving.iterations.get(0).trimmedNs()).isPositive();
    assertThat(saving.figures).isEqualTo(plain.figures);
    assertThat(saving.intervals).isEqualTo(plain.intervals);
  }

  @Test
  void savesShortIterationsOnlyBetweenThemAndOnlyInALongRun() throws Exception {
    String test = NO_WARMUP + "operation: put, rate: 5, measurement: { time: 10s, iterations: ";

    assertThat(new Run(test + "6 }").execute().saved).isEmpty();
    assertThat(new Run(test + "10 }").execute().saved)
        .extracting(soFar -> soFar.run().measured().size())
        .containsExactly(6, 8);
  }

  /** One run, with what it reported. Every 50th request fails. */
  private final class Run implements RunListener {
    private final SimulatedTime clock = new SimulatedTime();
    private final SaverTime time = new SaverTime(clock);
    private final Scenario scenario;
    private final List<MeasuredRun> saved = new ArrayList<>();
    private final List<SeriesPoint> provisional = new ArrayList<>();
    private final List<IterationResult> iterations = new ArrayList<>();
    private final List<List<?>> figures = new ArrayList<>();
    private final List<IntervalRecording> intervals = new ArrayList<>();
    private final List<SeriesPoint> points = new ArrayList<>();
    private List<Integer> saveSeconds = List.of();
    private Duration slowUntil = Duration.ZERO;
    private int sent;

    Run(String test) throws Exception {
      String profile = "scenarios: [{ key-space: 10, " + test + " }]";
      scenario = Profiles.parse("p", profile, List.of(), MemberNames.ours()).scenarios().get(0);
    }

    /** Lets the saver run this long after the start of the measured iteration. */
    Run savingAt(Integer... seconds) {
      saveSeconds = List.of(seconds);
      return this;
    }

    Run slowUntil(Duration until) {
      slowUntil = until;
      return this;
    }

    Run execute() throws Exception {
      FakeCluster cluster = new FakeCluster(3);
      FakeDriver driver =
          new FakeDriver(
              FakeDriver.loopOf(clock),
              (request, completion) ->
                  clock.after(
                      Duration.ofMillis(
                          (clock.passed().compareTo(slowUntil) < 0 ? 200 : 50) + ++sent % 7),
                      sent % 50 == 0
                          ? () -> completion.failed(Outcome.REJECTED, "no space")
                          : completion::succeeded));
      RunProgress progress =
          (soFar, newPoints) -> {
            saved.add(soFar);
            provisional.addAll(newPoints);
          };
      MeasuredRun measured =
          new ScenarioRun(
                  time,
                  this,
                  Duration.ofMinutes(10),
                  cluster,
                  () -> driver,
                  scenario,
                  1,
                  ObserveSettings.DEFAULT,
                  StopRules.NEVER,
                  LoadWatch.NONE,
                  Optional.empty(),
                  new SpillFile(directory))
              .execute(
                  1,
                  List.of(),
                  HeldCluster.of(cluster, this),
                  new RunContext(
                      new ClusterEdges(cluster, time, null, false),
                      Lockstep.alone(),
                      false,
                      progress));
      Stream.concat(Stream.of(measured.run()), measured.parts().stream())
          .map(RunResult::measured)
          .forEach(iterations::addAll);
      // the generator's figures include real CPU time
      iterations.forEach(
          one ->
              figures.add(
                  List.of(
                      one.windowNs(),
                      one.trimmedNs(),
                      one.outcomes(),
                      one.errorTexts(),
                      Optional.ofNullable(one.okByMember()))));
      return this;
    }

    @Override
    public void iterationStarted(Scenario test, IterationResult.Kind kind, int index) {
      if (kind == IterationResult.Kind.MEASUREMENT) {
        saveSeconds.forEach(second -> clock.after(Duration.ofSeconds(second), time::letSave));
      }
    }

    @Override
    public void intervals(
        Scenario test, int run, IterationResult iteration, List<IntervalRecording> seconds) {
      intervals.addAll(seconds);
    }

    @Override
    public void observed(Scenario test, int run, List<SeriesPoint> all) {
      points.addAll(all);
    }
  }

  /** Simulated time in which the saver's thread runs when the test lets it. */
  private static final class SaverTime implements Time {
    private final SimulatedTime clock;
    private final Semaphore asleep = new Semaphore(0);
    private final Semaphore wake = new Semaphore(0);
    private volatile long dueNs;

    SaverTime(SimulatedTime clock) {
      this.clock = clock;
    }

    void letSave() {
      asleep.acquireUninterruptibly();
      assertThat(dueNs - nanoTime()).isZero();
      wake.release();
      assertThat(Uninterruptibles.tryAcquireUninterruptibly(asleep, Duration.ofMinutes(1)))
          .isTrue();
      asleep.release();
    }

    @Override
    public void sleepUntil(long atNs) throws InterruptedException {
      if (!Thread.currentThread().getName().equals("saver")) {
        clock.sleepUntil(atNs);
        return;
      }
      dueNs = atNs;
      asleep.release();
      try {
        wake.acquire();
      } catch (InterruptedException e) {
        asleep.acquireUninterruptibly();
        throw e;
      }
    }

    @Override
    public long nanoTime() {
      return clock.nanoTime();
    }

    @Override
    public Instant now() {
      return clock.now();
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
      clock.sleep(duration);
    }
  }
}
