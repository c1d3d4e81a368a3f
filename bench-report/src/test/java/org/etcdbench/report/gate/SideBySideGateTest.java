package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.report.format.Resources;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SideBySideGateTest {

  private static final Scenario BUSY = Scenarios.put(1, 96);
  private static final Scenario SINGLE = ResultSamples.put(3);
  private static final int RUNS = 10;

  /** Each factor scales one side's figure in every run. */
  private record Build(double cpu, double memory, double latency, double sync) {
    static final Build OLD = new Build(1, 1, 1, 1);
  }

  private final Random random = new Random(51);

  /** The machine's speed varies by 20% between runs, and by 1% between the builds. */
  private BenchResult result(Build build) {
    return result(build, Map.of(), BUSY, SINGLE);
  }

  /** A test in {@code swings} is alternately slower and faster by that factor. */
  private BenchResult result(Build build, Map<Scenario, Double> swings, Scenario... tests) {
    ResultSamples samples = new ResultSamples();
    for (Scenario test : tests) {
      List<RunResult> runs = new ArrayList<>();
      for (int run = 1; run <= RUNS; run++) {
        double noise =
            (1 + 0.2 * Math.sin(run))
                * (1 + 0.01 * random.nextGaussian())
                * Math.pow(swings.getOrDefault(test, 1.0), run % 2 == 0 ? 1 : -1);
        runs.add(observed(samples.run(test, run, 1.6 * build.latency() * noise, 0), build, noise));
      }
      samples.row(test, runs);
    }
    MemberCpus cpus = new MemberCpus(1.0, "on the same CPU", MemberCpus.Method.SIDE_BY_SIDE);
    return samples.environment(ResultSamples.withMemberCpus(cpus)).build();
  }

  private static RunResult observed(RunResult run, Build build, double noise) {
    double requests = run.measured().stream().mapToLong(IterationResult::requests).sum();
    double bytes = 6e7 * build.memory() * noise;
    Map<String, MetricReading> metrics =
        Map.of(
            MemberMetrics.CPU_RAN,
            new MetricReading.Counter(1e-4 * requests * build.cpu() * noise),
            "process_resident_memory_bytes",
            new MetricReading.Gauge(bytes, bytes, bytes, bytes, bytes),
            "etcd_debugging_mvcc_current_revision",
            new MetricReading.Gauge(1, 9, 1, 9, 5),
            "etcd_disk_wal_fsync_duration_seconds",
            new MetricReading.Histogram(100, 0.03 * build.sync() * noise, List.of()));
    Instant from = run.startedAt();
    MemberMetrics member =
        new MemberMetrics("m1", "", from, from.plusSeconds(1), 2, 0, null, false, metrics);
    return RecordBuilder.copyOf(run)
        .with(RunResult::startedAt, from)
        .with(RunResult::observed, ResultParts.observations(List.of(member)).build())
        .build();
  }

  private static GateRules rules(String... tolerances) {
    return new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of(tolerances)), 0.001);
  }

  private GateReport judge(Build build, String... tolerances) {
    return new Gate(result(Build.OLD), result(build), rules(tolerances), List.of()).judge();
  }

  private static List<String> worse(GateReport report) {
    return report.figures().stream()
        .filter(figure -> figure.verdict() == GateVerdict.REGRESSION)
        .map(figure -> figure.candidate().difference().metric().name())
        .toList();
  }

  @Test
  void passesAnUnchangedBuildOnANoisyMachine() {
    GateReport report = judge(Build.OLD);

    assertThat(report.verdict()).isEqualTo(GateVerdict.PASS);
    assertThat(report.figures())
        .extracting(
            one -> one.candidate().difference().metric().name(), one -> one.candidate().tolerance())
        .containsExactly(
            tuple("cpu", 0.04), tuple("memory.resident", 0.10), tuple("latency.p50", 0.30));
  }

  @Test
  void theAnswerSoFarIsTheChangeInCpuTimeWithoutAVerdict() throws IOException {
    List<BenchResult> results = List.of(result(Build.OLD), result(new Build(1.5, 1, 1, 1)));
    StringBuilder text = new StringBuilder();

    TerminalWriter.USUAL.writeSummary(InterimView.of(results, RUNS, 20).orElseThrow(), text);

    assertThat(text).contains("CPU time").matches("(?s)PRELIMINARY .*\n +Writes  \\+(49|50|51)%\n");
  }

  private GateReport judgeNoisy(Build build, Scenario noisy, double swing, Scenario... tests) {
    BenchResult old = result(Build.OLD, Map.of(), tests);
    return new Gate(old, result(build, Map.of(noisy, swing), tests), rules(), List.of()).judge();
  }

  @Test
  void aCoarseTestThatFindsNothingKeepsAPassAndStatesWhatItCouldFind() {
    GateReport report = judgeNoisy(Build.OLD, SINGLE, 1.5, BUSY, SINGLE);

    GatedFigure latency = report.figures().get(2);
    assertThat(report.verdict()).isEqualTo(GateVerdict.PASS);
    assertThat(latency.candidate().maxDegradation()).isGreaterThan(1.3);
    assertThat(latency.visible().orElseThrow()).isGreaterThan(1);
  }

  @Test
  void aPreciseTestThatIsTooNoisyIsInconclusive() {
    assertThat(judgeNoisy(Build.OLD, BUSY, 1.1, BUSY, SINGLE).verdict())
        .isEqualTo(GateVerdict.INCONCLUSIVE);
  }

  @Test
  void aCoarseTestAloneMustRuleOutARegression() {
    assertThat(judgeNoisy(Build.OLD, SINGLE, 1.5, SINGLE).verdict())
        .isEqualTo(GateVerdict.INCONCLUSIVE);
  }

  /** The first is not significant but beyond the limit of 30%, and the second the reverse. */
  @ParameterizedTest
  @CsvSource({"1.4, 1.5", "1.27, 1.05"})
  void aCoarseTestWithSignsOfASlowdownIsInconclusive(double latency, double swing) {
    GateReport report = judgeNoisy(new Build(1, 1, latency, 1), SINGLE, swing, BUSY, SINGLE);

    assertThat(report.verdict()).isEqualTo(GateVerdict.INCONCLUSIVE);
  }

  @Test
  void theSummaryOfAPassGivesTheSensitivityOfEachTest() throws IOException {
    Resources.assertIsGolden(
        summary(result(Build.OLD, Map.of(SINGLE, 1.25), BUSY, SINGLE)), "side-by-side-pass.txt");
  }

  @Test
  void findsFivePercentMoreCpuTime() {
    assertThat(worse(judge(new Build(1.05, 1, 1, 1)))).containsExactly("cpu");
  }

  @Test
  void findsAQuarterMoreMemory() {
    assertThat(worse(judge(new Build(1, 1.25, 1, 1)))).containsExactly("memory.resident");
  }

  @Test
  void aGivenToleranceReplacesEveryDefault() {
    assertThat(judge(new Build(1.05, 1.25, 1, 1), "40%").verdict()).isEqualTo(GateVerdict.PASS);
  }

  @Test
  void namesTheDiskIfSyncsSlowedDownAtLeastAsMuchAsTheTest() {
    GateReport report = judge(new Build(1, 1, 2, 4));

    assertThat(worse(report)).containsExactly("latency.p50");
    GateExplanation explanation = report.explanations().get(0);
    assertThat(explanation.cause()).isEqualTo(GateExplanation.Cause.DISK);
    assertThat(explanation.changes())
        .extracting(GateExplanation.Change::name)
        .containsExactly("WAL sync");
    assertThat(explanation.changes().get(0).value()).isCloseTo(1.2, within(0.06));
  }

  @Test
  void doesNotBlameTheDiskForALargerSlowdown() {
    assertThat(judge(new Build(1, 1, 3, 1.6)).explanations())
        .extracting(GateExplanation::cause)
        .containsOnly(GateExplanation.Cause.OTHER);
  }

  @ParameterizedTest
  @CsvSource({"1.5, PASS", "3, REGRESSION"})
  void aBuildThatOnlyWaitsLongerFailsIfItsMedianDoubles(double latency, GateVerdict expected) {
    BenchResult old = result(Build.OLD, Map.of(), BUSY);
    BenchResult waiting = result(new Build(1, 1, latency, 1), Map.of(), BUSY);

    assertThat(new Gate(old, waiting, rules(), List.of()).judge().verdict()).isEqualTo(expected);
  }

  @Test
  void namesTheMachineIfOtherProcessesUsedMoreOfItThanInEarlierResults() {
    GateExplanation explanation = onBusierMachine(new Build(1, 1, 2, 2.2));

    assertThat(explanation.cause()).isEqualTo(GateExplanation.Cause.MACHINE);
    assertThat(explanation.changes().get(0).value()).isEqualTo(50);
  }

  @Test
  void namesTheDiskOnABusierMachineIfSyncsSlowedDownMuchMoreThanTheTest() {
    GateExplanation explanation = onBusierMachine(new Build(1, 1, 2, 4));

    assertThat(explanation.cause()).isEqualTo(GateExplanation.Cause.DISK);
    assertThat(explanation.changes())
        .extracting(GateExplanation.Change::unit)
        .containsExactly("ms", "%");
  }

  private GateExplanation onBusierMachine(Build build) {
    List<GatedFigure> figures = judge(build).figures();
    GatedRow row = figures.get(2).candidate().row();
    Explainer explainer =
        new Explainer(row, List.of(withOthers(Build.OLD, 2)), withOthers(build, 50), false);
    return Explainer.explain(List.of(explainer), figures).get(0);
  }

  private ScenarioResult withOthers(Build build, double busyPct) {
    ScenarioResult row = result(build).scenarios().get(1);
    Cause cause =
        ResultParts.cause(
            Cause.Kind.NONE, List.of(), "", "", Map.of(Indicator.OTHERS_BUSY_PCT, busyPct));
    return RecordBuilder.copyOf(row).with(ScenarioResult::cause, cause).build();
  }

  @Test
  void refusesATestWithoutCpuTime() {
    BenchResult old = result(Build.OLD);
    BenchResult unobserved =
        new ResultSamples()
            .environment(old.environment())
            .row(BUSY, RUNS, 1.6)
            .row(SINGLE, RUNS, 1.6)
            .build();

    assertThat(new Gate(old, unobserved, rules(), List.of()).invalid())
        .singleElement()
        .asString()
        .contains("cpu");
  }

  @Test
  void theSummaryOfARegressionNamesTheCause() throws IOException {
    Resources.assertIsGolden(
        summary(result(new Build(1.06, 1, 2, 4))), "side-by-side-regression.txt");
  }

  private String summary(BenchResult result) throws IOException {
    List<BenchResult> results = List.of(result(Build.OLD), result);
    GateReport report = new Gate(results.get(0), result, rules(), List.of()).judge();
    StringBuilder text = new StringBuilder();
    new TerminalWriter(80, false)
        .writeSummary(
            new SideBySideView(List.of("a", "b"), results, GateAnswer.of(report, results.get(1)))
                .document(),
            text);
    return text.toString();
  }
}
