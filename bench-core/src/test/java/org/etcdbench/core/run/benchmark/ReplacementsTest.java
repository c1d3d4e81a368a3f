package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.NoClusters;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.DroppedRun;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.MemberHost;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.LineRecorder;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ReplacementsTest {
  private static final int REQUESTS = 100;
  private static final List<Code> DELAYED = List.of(Code.GENERATOR_LIMITED);

  private final LineRecorder listening = new LineRecorder();

  private static Scenario test(int members) {
    return Scenarios.put(
        members,
        Target.ALL,
        new ClosedLoad(1, 32),
        0,
        1,
        new IterationLength.Requests(REQUESTS, false));
  }

  /** Allows one replacement per test. Findings are given by the position of their run. */
  private BenchResult run(Plan plan, ClusterProvider clusters, Map<Integer, List<Code>> findings) {
    Replacements replacements =
        new Replacements(
            test -> 1,
            (test, run) ->
                findings.getOrDefault(run.position(), List.of()).stream()
                    .map(code -> new Finding(code, "evidence"))
                    .toList());
    Session session =
        Plans.session(ResultStore.id(Instant.EPOCH, "test"), clusters, "0", Time.SYSTEM, listening);
    return new Benchmark(plan, session, null, replacements).run().result();
  }

  private BenchResult run(Map<Integer, List<Code>> findings) {
    return run(Plans.of(3, test(3)), new NoClusters(), findings);
  }

  private static List<Integer> positions(ScenarioResult row) {
    return row.runs().stream().map(RunResult::position).toList();
  }

  @ParameterizedTest
  @CsvSource({"1,0", "2,0", "3,1", "5,1", "6,2", "11,3", "1000,0"})
  void allowsOneReplacementPerFiveRuns(int runs, int replacements) {
    assertThat(Plans.of(runs, ResultSamples.put(3)).withAllReplacements().runs())
        .isEqualTo(runs + replacements);
  }

  @Test
  void keepsASpoiledRunOutOfTheFiguresAndTimeSeries() {
    ScenarioResult row = run(Map.of(2, DELAYED)).scenarios().get(0);

    assertThat(row.runs()).extracting(RunResult::run).containsExactly(1, 2, 3);
    assertThat(positions(row)).containsExactly(1, 3, 4);
    assertThat(row.requests()).isEqualTo(3 * REQUESTS);
    assertThat(listening.lines()).filteredOn(line -> line.startsWith("intervals")).hasSize(3);
    assertThat(listening.lines()).contains("run 2/3: m3 r2", "run 3/4: m3 r2");
  }

  @Test
  void savesASpoiledRunWithItsReason(@TempDir Path folder) throws IOException {
    try (ResultStore store = ResultStore.create(folder, Instant.EPOCH, "test")) {
      store.finish(run(Map.of(1, DELAYED)));

      assertThat(
              ResultStore.load(store.directory()).scenarios().get(0).runs().get(0).replacedRuns())
          .singleElement()
          .satisfies(
              spoiled -> {
                assertThat(spoiled.reason().code()).isEqualTo(Code.GENERATOR_LIMITED);
                assertThat(spoiled.run().ok().count()).isEqualTo(REQUESTS);
              });
    }
  }

  @Test
  void keepsSpoiledRunsBeyondTheLimit() {
    BenchResult result = run(Map.of(1, DELAYED, 2, DELAYED, 3, DELAYED));

    assertThat(positions(result.scenarios().get(0))).containsExactly(2, 3, 4);
    assertThat(Replacements.usedIn(List.of(result), test(3))).isOne();
  }

  @ParameterizedTest
  @EnumSource(names = {"LEADER_CHANGED", "OVERLOADED", "MEMBER_LOST", "ERRORS"})
  void neverReplacesARunWithAFindingAboutTheCluster(Code code) {
    BenchResult result = run(Map.of(1, List.of(code), 2, List.of(Code.GENERATOR_LIMITED, code)));

    assertThat(positions(result.scenarios().get(0))).containsExactly(1, 2, 3);
  }

  @Test
  void replacesSimultaneousRunsTogether() {
    BenchResult result =
        run(
            Plans.of(1, test(3), test(7)),
            new SimultaneousRunsTest.QuotaClusters(),
            Map.of(2, DELAYED));

    assertThat(result.scenarios()).flatMap(ReplacementsTest::positions).containsExactly(3, 4);
  }

  @Test
  void countsReplacedRunsInThePositionsOfLaterProcesses() {
    Plan plan = Plans.of(1, test(3));
    BenchResult one = run(plan, new NoClusters(), Map.of(1, DELAYED));

    ScenarioResult row = Forks.merged(plan, one.environment(), List.of(one, one)).judged().get(0);

    assertThat(positions(row)).containsExactly(2, 4);
    assertThat(row.runs().get(1).replacedRuns().get(0).run().position()).isEqualTo(3);
  }

  @Test
  void resumingKeepsTheRunOfALostHostInItsReplacement() {
    ResultSamples samples = new ResultSamples();
    RunResult good = samples.run(test(3), 1, 1.6, 0);
    RunResult lost =
        samples
            .run(test(3), 2, 1.6, 0, new Finding(Code.MEMBER_LOST, "m2"))
            .at(List.of(new MemberHost("m2", "h2", null, true)));
    Optional<BenchResult> stored = Optional.of(samples.row(test(3), List.of(good, lost)).build());
    Plan plan = Plans.of(2, test(3));
    Session session = Plans.session("id", new NoClusters(), "0", Time.SYSTEM, listening);

    ReplacedRun dropped =
        new ReplacedRun(lost.findings().get(0), lost, new ReplacedRun.Kept(List.of(), 0, false));
    ProfileSource source =
        plan.source().withDropped(List.of(new DroppedRun(test(3), false, dropped)));

    ScenarioResult row =
        new RepeatedBenchmark(plan, plan, source, session, stored)
            .run(1, (soFar, done) -> 2)
            .result()
            .scenarios()
            .get(0);

    assertThat(row.verdict().findings()).extracting(Finding::code).doesNotContain(Code.MEMBER_LOST);
    assertThat(row.runs().get(1).replacedRuns()).extracting(ReplacedRun::run).containsExactly(lost);
  }

  @Test
  void keepsASpoiledRunWhoseReplacementCannotStart() {
    WatchedClusters clusters = new WatchedClusters(new NoClusters(), cluster -> {});
    clusters.failAfter(1);

    BenchResult result = run(Plans.of(3, test(3)), clusters, Map.of(1, DELAYED));

    assertThat(result.status()).isEqualTo(BenchResult.Status.FAILED);
    assertThat(positions(result.scenarios().get(0))).containsExactly(1);
    assertThat(Replacements.usedIn(List.of(result), test(3))).isZero();
  }
}
