package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.summary.Objective.Verdict;
import org.etcdbench.runner.ResumeSamples.TestRun;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Measures two tests twice, and interrupts and resumes at random places until both are done. */
@QuickSystemTest
class ResumePropertiesTest {
  private static final int RUNS = 2;
  private static final int INTERRUPTIONS = 3;
  private static final List<Scenario> TESTS = List.of(put(1), put(2));
  private static final List<String> TARGETS = List.of("errors<0.01%", "mean<5ms", "qps>200");
  private static final List<Code> FAULTS =
      List.of(Code.LEADER_CHANGED, Code.MEMBER_LOST, Code.DATA_DIFFERS, Code.NO_SPACE);

  private final ResultSamples samples = new ResultSamples();
  private final ResumeSamples bench =
      ResumeSamples.of(ResultSamples.environment("3.6.4"), TESTS.toArray(Scenario[]::new));

  /** Every run that was not cut short, also those that were dropped. */
  private final List<TestRun> finished = new ArrayList<>();

  private static Scenario put(int clients) {
    Iterations once = new Iterations(1, new IterationLength.Requests(600, false));
    return ResultSamples.put(3).with(new ClosedLoad(1, clients), once, once);
  }

  static IntStream seeds() {
    return IntStream.range(0, 30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void resumingNeverTurnsAFailureOrAnUnknownIntoAPass(int seed) {
    BenchResult resumed = interruptedAndResumed(new Random(seed), true);
    List<TestRun> counted =
        resumed.scenarios().stream()
            .flatMap(
                row ->
                    row.runs().stream()
                        .map(run -> new TestRun(row.scenario(), run.replacing(List.of()))))
            .toList();
    List<Verdict> verdicts = verdicts(resumed);

    for (TestRun dropped : finished) {
      if (counted.stream().noneMatch(one -> start(one).equals(start(dropped)))) {
        BenchResult uninterrupted = bench.measured(Status.COMPLETE, inPlace(dropped, counted));
        List<Verdict> expected = verdicts(uninterrupted);
        assertThat(resumed.valid() && !uninterrupted.valid()).isFalse();
        for (int i = 0; i < TARGETS.size(); i++) {
          assertThat(rank(verdicts.get(i)))
              .as(TARGETS.get(i))
              .isGreaterThanOrEqualTo(rank(expected.get(i)));
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aHealthyClusterPassesHoweverOftenItIsInterrupted(int seed) {
    BenchResult resumed = interruptedAndResumed(new Random(seed), false);

    assertThat(resumed.valid()).isTrue();
    assertThat(verdicts(resumed)).containsOnly(Verdict.MET);
  }

  private BenchResult interruptedAndResumed(Random random, boolean troubled) {
    BenchResult result = bench.measured(Status.INTERRUPTED, List.of());
    for (int i = 0; i < INTERRUPTIONS; i++) {
      List<TestRun> runs = remaining(result, random, troubled);
      int stop = random.nextInt(runs.size());
      List<TestRun> done = new ArrayList<>(runs.subList(0, stop));
      finished.addAll(done);
      if (random.nextBoolean()) {
        TestRun last = runs.get(stop);
        done.add(new TestRun(last.test(), last.run().with(ResumeSamples.INTERRUPTED)));
      }
      result = bench.resumed(result, Status.INTERRUPTED, done);
    }
    return bench.resumed(result, Status.COMPLETE, remaining(result, random, false));
  }

  private List<TestRun> remaining(BenchResult stored, Random random, boolean troubled) {
    List<TestRun> runs = new ArrayList<>();
    for (int run = bench.finishedRuns(stored) + 1; run <= RUNS; run++) {
      for (Scenario test : TESTS) {
        runs.add(new TestRun(test, run(test, run, troubled ? random.nextInt(10) : 0, random)));
      }
    }
    return runs;
  }

  private RunResult run(Scenario test, int run, int trouble, Random random) {
    return switch (trouble) {
      case 1 -> samples.run(test, run, 20, 0);
      case 2 -> samples.run(test, run, 2, 1);
      case 3 -> samples.run(test, run, 2, 5);
      case 4 ->
          samples.run(
              test, run, 2, 0, new Finding(FAULTS.get(random.nextInt(FAULTS.size())), "fault"));
      default -> samples.run(test, run, 2, 0);
    };
  }

  private static List<TestRun> inPlace(TestRun dropped, List<TestRun> counted) {
    return Stream.concat(
            Stream.of(dropped),
            counted.stream()
                .filter(
                    one ->
                        !one.test().equals(dropped.test())
                            || one.run().run() != dropped.run().run()))
        .sorted(Comparator.comparingInt(one -> one.run().run()))
        .toList();
  }

  private static Instant start(TestRun one) {
    return one.run().startedAt();
  }

  private static List<Verdict> verdicts(BenchResult result) {
    return ResumeSamples.verdicts(result, TARGETS);
  }

  private static int rank(Verdict verdict) {
    return List.of(Verdict.MET, Verdict.UNKNOWN, Verdict.MISSED).indexOf(verdict);
  }
}
