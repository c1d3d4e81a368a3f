package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.etcdbench.runner.ResumeSamples.INTERRUPTED;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.MemberHost;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.verdict.RunEnding;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.gate.Gate;
import org.etcdbench.report.gate.GateRules;
import org.etcdbench.report.gate.GateVerdict;
import org.etcdbench.report.gate.GatedErrors;
import org.etcdbench.report.gate.Tolerances;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.runner.ResumeSamples.TestRun;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first test has a second run, but the second test has none, so that run is dropped. */
class DroppedRunsTest {
  private static final Scenario FIRST = ResultSamples.put(3);
  private static final Scenario SECOND = ResultSamples.put(5);

  private final ResultSamples samples = new ResultSamples();
  private ResumeSamples bench = ResumeSamples.of(ResultSamples.environment("3.6.4"), FIRST, SECOND);

  private static Finding finding(Code code) {
    return new Finding(code, "something happened");
  }

  private RunResult second(int timeouts, Code... codes) {
    return samples.run(
        FIRST,
        2,
        2,
        timeouts,
        Stream.of(codes).map(DroppedRunsTest::finding).toArray(Finding[]::new));
  }

  private List<TestRun> repetition(int run) {
    return Stream.of(FIRST, SECOND)
        .map(test -> new TestRun(test, samples.run(test, run, 2, 0)))
        .toList();
  }

  private BenchResult stoppedAfter(RunResult dropped) {
    return bench.measured(
        Status.INTERRUPTED,
        Stream.concat(repetition(1).stream(), Stream.of(new TestRun(FIRST, dropped))).toList());
  }

  private BenchResult resumedAfter(RunResult dropped) {
    return bench.resumed(stoppedAfter(dropped), Status.COMPLETE, repetition(2));
  }

  private static ScenarioResult first(BenchResult result) {
    return result.scenarios().get(0);
  }

  private static Objective.Verdict target(BenchResult result, String target) {
    return ResumeSamples.verdicts(result, List.of(target)).get(0);
  }

  /** The run, after which only this many of three members answered. */
  private static RunResult leaving(int answering, RunResult run) {
    List<MemberStatus> members =
        Stream.of(1, 2, 3)
            .map(
                number ->
                    number > answering
                        ? MemberStatus.silent("m" + number, "", "refused")
                        : new MemberStatus(
                            "m" + number,
                            "",
                            "id",
                            "",
                            false,
                            false,
                            0,
                            0,
                            0,
                            0,
                            0,
                            List.of(),
                            null,
                            null))
            .toList();
    return new RunResult(
        run.run(),
        run.position(),
        run.startedAt(),
        run.keyPrefix(),
        run.pinned(),
        run.before(),
        ClusterSnapshot.of(members),
        run.iterations(),
        null,
        run.findings(),
        null,
        null,
        null,
        null);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"LEADER_CHANGED", "MEMBER_LOST", "DATA_DIFFERS", "NO_SPACE", "PROMISE_BROKEN"})
  void aFindingAboutTheClusterInvalidatesOnlyItsTest(Code code) {
    BenchResult resumed = resumedAfter(second(0, code));

    assertThat(resumed.scenarios())
        .extracting(row -> row.verdict().label())
        .containsExactly(code.name(), "VALID");
    assertThat(target(resumed, "mean<20ms")).isEqualTo(Objective.Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @EnumSource(names = {"INTERRUPTED", "GENERATOR_LIMITED", "LITTLES_LAW"})
  void aFindingAboutTheGeneratorOrTheInterruptionDoesNotStay(Code code) {
    BenchResult resumed = resumedAfter(samples.run(FIRST, 2, 200, 0, finding(code)));

    assertThat(resumed.valid()).isTrue();
    assertThat(target(resumed, "mean<20ms")).isEqualTo(Objective.Verdict.MET);
  }

  @Test
  void aSlowRunStillMissesATargetButIsPartOfNoFigure() {
    BenchResult resumed = resumedAfter(samples.run(FIRST, 2, 200, 0));

    assertThat(resumed.valid()).isTrue();
    assertThat(first(resumed).ok().meanNs()).isLessThan(3e6);
    assertThat(target(resumed, "mean<20ms")).isEqualTo(Objective.Verdict.MISSED);
    assertThat(target(resumed, "mean<200ms")).isEqualTo(Objective.Verdict.MET);
  }

  @Test
  void errorsAreCountedAsIfTheRunHadBeenKept() {
    RunResult dropped = second(20);
    ScenarioResult before = first(stoppedAfter(dropped));
    BenchResult resumed = resumedAfter(dropped);

    assertThat(first(resumed).errors()).isEqualTo(before.errors()).isEqualTo(60);
    assertThat(first(resumed).attempts()).isEqualTo(before.attempts());
    assertThat(first(resumed).verdict().label()).isEqualTo("ERRORS");
    assertThat(target(resumed, "errors<0.1%")).isEqualTo(Objective.Verdict.MISSED);
  }

  @Test
  void theGateSeesErrorsThatTheProfileTolerates() {
    BenchResult resumed =
        bench.resumed(
            resumedAfter(second(1)),
            Status.COMPLETE,
            Stream.of(3, 4).flatMap(run -> repetition(run).stream()).toList());
    GateRules rules = new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), 0.0001);

    assertThat(resumed.valid()).isTrue();
    assertThat(new Gate(resumed, resumed, rules, List.of()).judge().errors())
        .extracting(GatedErrors::verdict)
        .containsExactly(GateVerdict.REGRESSION, GateVerdict.PASS);
  }

  @Test
  void aFaultBeforeTheInterruptionOfTheSameRunStays() {
    RunResult run = second(20, Code.LEADER_CHANGED, Code.INTERRUPTED, Code.MEMBER_LOST);

    assertThat(first(resumedAfter(leaving(2, run))).verdict().label())
        .isEqualTo("LEADER_CHANGED+MEMBER_LOST+ERRORS");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatASignalDidToAllMembersDoesNotStay(boolean existing) {
    if (existing) {
      bench = ResumeSamples.of(ResultSamples.ofExistingCluster(), FIRST, SECOND);
    }
    RunResult run =
        samples.run(
            2,
            second(20).measured().subList(0, 1),
            finding(Code.LEADER_CHANGED),
            INTERRUPTED,
            finding(Code.MEMBER_LOST));
    BenchResult resumed = resumedAfter(leaving(0, run));

    assertThat(resumed.valid()).isTrue();
    assertThat(target(resumed, "errors<0.001%")).isEqualTo(Objective.Verdict.MET);
  }

  @Test
  void aQuorumThatWasSilentBeforeTheInterruptionStaysLost() {
    RunResult run = second(0, Code.INTERRUPTED, Code.MEMBER_SILENT, Code.MEMBER_LOST);

    assertThat(first(resumedAfter(leaving(1, run))).verdict().label())
        .isEqualTo("MEMBER_SILENT+MEMBER_LOST");
  }

  @Test
  void aLostHostOrAFullHeapLeavesAValidResult() {
    RunResult lost =
        second(20, Code.LEADER_CHANGED, Code.MEMBER_LOST)
            .at(List.of(new MemberHost("m2", "h2", null, true)));
    BenchResult resumed = resumedAfter(lost);

    assertThat(resumed.valid()).isTrue();
    assertThat(first(resumed).runs().get(1).replacedRuns())
        .extracting(replaced -> replaced.reason().code(), ReplacedRun::run)
        .containsExactly(tuple(Code.MEMBER_LOST, lost));
    assertThat(resumedAfter(second(0).with(RunEnding.OUT_OF_MEMORY)).valid()).isTrue();
  }

  @Test
  void anElectionInAnExistingClusterRemainsAStopAndACrashInvalidates() {
    bench = ResumeSamples.of(ResultSamples.ofExistingCluster(), FIRST, SECOND);
    List<TestRun> first = repetition(1);
    BenchResult resumed =
        bench.resumed(
            bench.measured(
                Status.FAILED,
                Stream.concat(
                        first.stream(),
                        Stream.of(
                            new TestRun(FIRST, second(0, Code.LEADER_CHANGED, Code.MEMBER_LOST))))
                    .toList()),
            Status.COMPLETE,
            repetition(2));

    assertThat(resumed.profile().stops()).hasSize(1);
    assertThat(first(resumed).verdict().label()).isEqualTo("MEMBER_LOST");
  }

  @Test
  void aFindingStaysIfItsRepetitionIsNeverMeasuredAgain() {
    BenchResult stopped = stoppedAfter(second(20, Code.MEMBER_LOST));

    assertThat(first(bench.resumed(stopped, Status.COMPLETE, List.of())).verdict().label())
        .isEqualTo("MEMBER_LOST+ERRORS");
  }

  @Test
  void aFindingSurvivesAStoredResultWithoutARunOfItsTest(@TempDir Path folder) throws IOException {
    RunResult crashed = samples.run(FIRST, 1, 2, 20, finding(Code.MEMBER_LOST));
    BenchResult stopped = bench.measured(Status.INTERRUPTED, List.of(new TestRun(FIRST, crashed)));
    BenchResult again = bench.resumed(stopped, Status.INTERRUPTED, repetition(1).subList(1, 2));

    BenchResult resumed =
        bench.resumed(stored(again, folder.resolve("a")), Status.COMPLETE, repetition(1));
    BenchResult extended =
        bench.resumed(stored(resumed, folder.resolve("b")), Status.COMPLETE, repetition(2));

    assertThat(resumed.profile().dropped()).isEmpty();
    assertThat(first(extended).errors()).isEqualTo(60);
    assertThat(first(extended).verdict().findings())
        .extracting(Finding::code)
        .containsExactly(Code.MEMBER_LOST, Code.ERRORS);
  }

  @ParameterizedTest
  @CsvSource({"DATA_DIFFERS, DATA_DIFFERS", "MEMBER_LOST, VALID"})
  void anExtraRunOnOneCpuKeepsItsFinding(Code code, String ofTest) {
    BenchResult stopped = withExtraRuns(stoppedAfter(second(0)), second(0, code));

    ScenarioResult row = first(bench.resumed(stopped, Status.COMPLETE, repetition(2)));

    assertThat(row.verdict().label()).isEqualTo(ofTest);
    assertThat(row.onOneCpu()).extracting(extra -> extra.verdict().label()).isEqualTo(code.name());
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "md", "html", "junit", "json", "csv"})
  void aFormatNamesTheFinding(String format) throws IOException {
    StringBuilder text = new StringBuilder();
    ReportFormats.byName(format).write(resumedAfter(second(20, Code.MEMBER_LOST)), text);

    assertThat(text).containsAnyOf("MEMBER_LOST", "something happened");
  }

  @ParameterizedTest
  @EnumSource(names = {"OVERLOADED", "NOT_STEADY", "ASSERTION_FAILED", "SLOW_APPLY", "QUOTA_NEAR"})
  void theReportsAcceptAFindingThatNoCountedRunShows(Code code) throws IOException {
    BenchResult resumed = resumedAfter(second(0, code));

    assertThat(first(resumed).verdict().findings()).extracting(Finding::code).contains(code);
    for (String format : List.of("summary", "text", "md", "html", "junit", "json", "csv")) {
      ReportFormats.byName(format).write(resumed, new StringBuilder());
    }
  }

  private BenchResult withExtraRuns(BenchResult result, RunResult last) {
    ScenarioResult row = first(result);
    ScenarioResult extra =
        new ScenarioResult(
            FIRST,
            List.of(samples.run(FIRST, 1, 2, 0), last),
            new Verdict(last.findings()),
            null,
            null,
            null);
    return RecordBuilder.copyOf(result)
        .with(
            BenchResult::scenarios,
            List.of(
                new ScenarioResult(FIRST, row.runs(), row.verdict(), null, null, extra),
                result.scenarios().get(1)))
        .build();
  }

  private static BenchResult stored(BenchResult result, Path folder) throws IOException {
    try (ResultStore store = ResultStore.create(folder, result.startedAt(), "quick")) {
      store.finish(result);
      assertThat(ResultStore.loadSummary(store.directory()).id()).isEqualTo(result.id());
      return ResultStore.load(store.directory());
    }
  }
}
