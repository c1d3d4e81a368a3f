package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ServerCount;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the estimate of writes to the leader. The leader of 3 members needs 200 us of CPU time for
 * each, and the leader of 7 needs 250 us, so the true ratio is 0.8.
 */
class SizeEstimatesTest {
  private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");
  private static final int REQUESTS = 2_000;

  private final ResultSamples samples = new ResultSamples();
  private Cause cause = cause(Cause.Kind.CPU, 1);
  private List<Finding> findingsOnOneCpu = List.of();
  private double waitedPct = 100;
  private List<Finding> findings = List.of(ResultSamples.SHARED_HOST);
  private IntFunction<Scenario> tests = SizeEstimatesTest::put;
  private double proposals = REQUESTS;
  private double largerCpuUs = 250;

  private static Cause cause(Cause.Kind kind, double syncMs) {
    return ResultParts.cause(
        kind, List.of(), "evidence", "", Map.of(Indicator.DISK_SYNC_MEAN_MS, syncMs));
  }

  private static Scenario put(int members) {
    Scenario put = ResultSamples.put(members);
    return put.with(new ClosedLoad(100, 100), put.warmup(), put.measurement());
  }

  private static Scenario custom(int members) {
    Scenario like = put(members);
    return ScenarioBuilder.copyOf(like)
        .members(members)
        .driver(DriverKind.OTHER)
        .operation(Operation.CALL)
        .target(Target.ALL)
        .keys("mine")
        .build();
  }

  /** The measured throughput with 7 members is half of that with 3. */
  private List<RunResult> runs(Scenario test, int count, double cpuUs) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(
            number -> observed(samples.run(test, number, test.members() == 3 ? 20 : 40, 0), cpuUs))
        .toList();
  }

  private RunResult observed(RunResult run, double cpuUs) {
    List<MemberMetrics> members = List.of(member("m1", cpuUs / 3), member("m2", cpuUs));
    return RecordBuilder.copyOf(run)
        .with(RunResult::pinned, List.of("m2=100"))
        .with(
            RunResult::observed,
            ResultParts.observations(members)
                .with(Observations::serverCount, new ServerCount("handled", REQUESTS, REQUESTS))
                .build())
        .with(RunResult::findings, List.of())
        .build();
  }

  private MemberMetrics member(String name, double cpuUs) {
    return new MemberMetrics(
        name,
        "http://127.0.0.1:1",
        START,
        START.plusSeconds(1),
        2,
        0,
        null,
        false,
        Map.of(
            "etcd_server_proposals_committed_total",
            new MetricReading.Counter(proposals),
            MemberMetrics.CPU_RAN,
            new MetricReading.Counter(REQUESTS * cpuUs / 1e6),
            MemberMetrics.CPU_WAITED,
            new MetricReading.Gauge(waitedPct, waitedPct, waitedPct, waitedPct, waitedPct)));
  }

  private ScenarioResult row(Scenario test, List<RunResult> runs, @Nullable ScenarioResult extra) {
    return new ScenarioResult(test, runs, new Verdict(findings), cause, null, extra);
  }

  /** In turn, the leader of 7 members seems to need 400 us. */
  private BenchResult result(MemberCpus cpus, int runs, int extraRuns) {
    return SizeSamples.of(
        cpus,
        Stream.of(tests.apply(3), tests.apply(7))
            .map(
                test ->
                    row(
                        test,
                        runs(test, runs, test.members() == 3 ? 200 : 400),
                        ResultParts.row(
                            test,
                            runs(test, extraRuns, test.members() == 3 ? 200 : largerCpuUs),
                            new Verdict(findingsOnOneCpu))))
            .toList());
  }

  private BenchResult withoutLimits(int extraRuns) {
    return result(SizeSamples.UNAVAILABLE, 2, extraRuns);
  }

  private static KeyFigure figure(BenchResult result) {
    return KeyFigure.of(result).get(0);
  }

  @Test
  void fiveRunsOnOneCpuGiveAResultAlthoughTheTestsHaveTwo() {
    BenchResult result = withoutLimits(5);
    Summary summary = Summary.of(result);

    assertThat(figure(result).estimate()).isCloseTo(0.8, within(1e-9));
    assertThat(figure(result).runs()).isEqualTo(5);
    assertThat(summary.standing().badge()).isEqualTo(Standing.Badge.RESULT);
    assertThat(summary.headline().heading()).contains("estimate");
    assertThat(summary.headline().lines().get(0).change().kind()).isEqualTo(Change.Kind.WORSE);
  }

  @Test
  void withoutCpuTimeTheHeadlineHasOnlyMeasurementsAndSaysWhy() {
    ResultSamples unobserved = new ResultSamples();
    List<ScenarioResult> rows =
        Stream.of(3, 7)
            .flatMap(
                members ->
                    Stream.of(put(members), ResultSamples.range(members, Consistency.SERIALIZABLE)))
            .map(
                test ->
                    row(
                        test,
                        IntStream.rangeClosed(1, 5)
                            .mapToObj(run -> unobserved.run(test, run, 10.0 * test.members(), 0))
                            .toList(),
                        null))
            .toList();

    Summary summary = Summary.of(SizeSamples.of(SizeSamples.UNAVAILABLE, rows));

    assertThat(summary.headline().changes())
        .extracting(HeadlineChange::basis)
        .containsExactly(HeadlineChange.Basis.MEASURED, HeadlineChange.Basis.MEASURED);
    assertThat(summary.headline().remarks().get(0)).contains("CPU time");
    assertThat(summary.caveats()).noneMatch(caveat -> caveat.contains("CPU time"));
  }

  @Test
  void fourRunsOnOneCpuArePreliminary() {
    assertThat(Summary.of(withoutLimits(4)).standing().badge())
        .isEqualTo(Standing.Badge.PRELIMINARY);
  }

  @Test
  void identicalRunsLeaveTheErrorOfTheMethodInTheInterval() {
    KeyFigure figure = figure(withoutLimits(5));
    double halfWidth = 1.96 * 0.04;

    assertThat(figure.interval95().orElseThrow().low())
        .isCloseTo(0.8 * Math.exp(-halfWidth) / 1.11, within(1e-4));
    assertThat(figure.interval95().orElseThrow().high())
        .isCloseTo(0.8 * Math.exp(halfWidth), within(1e-4));
    assertThat(figure.halfWidthPct()).hasValueCloseTo(figure.modelErrorPct(), within(1e-2));
  }

  @ParameterizedTest
  @CsvSource({"170, UNCLEAR", "160, BETTER", "220, WORSE"})
  void aGainWithinTheBiasOfOneCpuIsNotClaimed(double cpuUs, Change.Kind decision) {
    largerCpuUs = cpuUs;

    assertThat(Summary.of(withoutLimits(5)).headline().changes().get(0).decision())
        .isEqualTo(decision);
  }

  @Test
  void theLargerClusterAsBaselineGivesTheInverseInterval() {
    BenchResult result = withoutLimits(5);
    Comparison shrinking = Comparison.by(ScenarioKey.MEMBERS, result).withBase("7");

    Change growth = Summary.of(result).headline().changes().get(0).change();
    Change inverse = Summary.of(shrinking, List.of(result)).headline().changes().get(0).change();

    assertThat(inverse.low()).isCloseTo(1 / growth.high(), within(1e-9));
    assertThat(inverse.high()).isCloseTo(1 / growth.low(), within(1e-9));
  }

  @Test
  void aSingleRunOnOneCpuYieldsToTwoRunsInTurn() {
    KeyFigure figure = figure(withoutLimits(1));

    assertThat(figure.source().method()).isEqualTo(CpuTimeMethod.IN_TURN);
    assertThat(figure.estimate()).isCloseTo(0.5, within(1e-9));
  }

  @ParameterizedTest
  @EnumSource(names = {"SLOW_DISKS", "DISTANT_MEMBERS"})
  void slowMembersWithholdAnEstimateFromTheTestsOwnRuns(Cause.Kind limit) {
    cause = cause(limit, 1);

    assertThat(figure(withoutLimits(0)).source().method()).isNull();
  }

  /**
   * 100 clients keep one CPU busy for 20 ms with 3 members and 25 ms with 7; each waits for 2
   * syncs.
   */
  @ParameterizedTest
  @CsvSource({
    "WAL_FSYNC,  9, 100, 1",
    "WAL_FSYNC, 13, 100, 2",
    "WAL_FSYNC, 90,   5, 2",
    "SLOW_DISKS, 13, 100, 2",
    "CPU,       13, 100, 1"
  })
  void aSlowDiskAddsAConditionAndKeepsTheEstimate(
      Cause.Kind limit, double syncMs, double waitedForCpuPct, int conditions) {
    cause = cause(limit, syncMs);
    waitedPct = waitedForCpuPct;

    for (MemberCpus cpus : List.of(SizeSamples.UNAVAILABLE, SizeSamples.DEDICATED)) {
      Summary summary = Summary.of(result(cpus, 5, 5));

      assertThat(summary.standing().badge()).isEqualTo(Standing.Badge.RESULT);
      assertThat(summary.headline().changes().get(0).ratio()).isCloseTo(0.8, within(1e-9));
      assertThat(summary.headline().conditions()).hasSize(conditions);
    }
  }

  @Test
  void aQuotaDoesNotHideASlowDisk() {
    cause = cause(Cause.Kind.LEADER_CPU, 22);
    findings = List.of(ResultSamples.SHARED_HOST, new Finding(Finding.Code.THROTTLED_LATENCY, ""));

    assertThat(Summary.of(result(SizeSamples.QUOTA, 2, 5)).headline().conditions())
        .anyMatch(condition -> condition.contains("22.0 ms"));
  }

  @ParameterizedTest
  @EnumSource(names = {"GENERATOR_LIMITED", "LEADER_CHANGED"})
  void anInvalidMeasuredTestKeepsAValidEstimate(Finding.Code code) {
    findings = List.of(ResultSamples.SHARED_HOST, new Finding(code, "spoiled"));

    Summary summary = Summary.of(result(SizeSamples.DEDICATED, 5, 5));

    assertThat(summary.standing().badge()).isEqualTo(Standing.Badge.INVALID);
    assertThat(summary.headline().conclusion()).contains("20%");
    assertThat(summary.headline().changes().get(0).basis())
        .isEqualTo(HeadlineChange.Basis.ESTIMATED);
  }

  @Test
  void anInvalidMeasuredTestGivesNoEstimateFromItsOwnOrInvalidRuns() {
    findings = List.of(new Finding(Finding.Code.LEADER_CHANGED, "spoiled"));

    assertThat(KeyFigure.of(withoutLimits(0))).isEmpty();
    findingsOnOneCpu = findings;
    assertThat(KeyFigure.of(withoutLimits(5))).isEmpty();
  }

  @Test
  void anIdleCpuWithholdsTheEstimate() {
    waitedPct = 5;

    assertWithheld("did not use up their CPU");
  }

  @Test
  void aLostMemberOnOneCpuWithholdsTheEstimate() {
    findingsOnOneCpu = List.of(new Finding(Finding.Code.MEMBER_LOST, "m2 exited"));

    assertWithheld("m2 exited");
  }

  @ParameterizedTest
  @EnumSource(names = {"GENERATOR_LIMITED", "LITTLES_LAW"})
  void aDelayedGeneratorKeepsTheEstimate(Finding.Code code) {
    findingsOnOneCpu = List.of(new Finding(code, "delayed"));

    assertThat(figure(withoutLimits(5)).source().method()).isEqualTo(CpuTimeMethod.ONE_CPU);
  }

  private void assertWithheld(String reason) {
    BenchResult result = withoutLimits(5);
    Summary summary = Summary.of(result);

    assertThat(figure(result).modelErrorPct()).isZero();
    assertThat(summary.standing().badge()).isEqualTo(Standing.Badge.PRELIMINARY);
    assertThat(summary.caveats()).anyMatch(caveat -> caveat.contains(reason));
  }

  @ParameterizedTest
  @CsvSource({"2, 5, 0.8", "2, 2, 0.8", "8, 2, 0.5"})
  void aQuotaYieldsToTheEstimateUnlessItHasMoreRuns(int runs, int extraRuns, double ratio) {
    assertThat(figure(result(SizeSamples.QUOTA, runs, extraRuns)).estimate())
        .isCloseTo(ratio, within(0.02));
  }

  @ParameterizedTest
  @CsvSource({"5, false, 0.5", "5, true, 0.8", "2, false, 0.8"})
  void customCodeUnderAQuotaIsEstimatedOnABusyMachineOrWithFewRuns(
      int runs, boolean busy, double ratio) {
    tests = SizeEstimatesTest::custom;
    if (busy) {
      findings =
          List.of(ResultSamples.SHARED_HOST, new Finding(Finding.Code.CLUSTERS_INTERFERED, "busy"));
    }

    assertThat(figure(result(SizeSamples.QUOTA, runs, runs)).estimate())
        .isCloseTo(ratio, within(0.02));
  }

  @ParameterizedTest
  @CsvSource({"0, 0.11", "1000000, 0.07"})
  void customCodeThatDoesNotWriteHasTheLargestError(double committed, double logError) {
    tests = SizeEstimatesTest::custom;
    proposals = committed;

    assertThat(figure(withoutLimits(5)).interval95().orElseThrow().low())
        .isCloseTo(0.8 * Math.exp(-1.96 * logError) / 1.22, within(1e-4));
  }

  @Test
  void theHeadlineHasTheCpuTimesAndTheTableItsOwnChange() {
    Summary summary = Summary.of(result(SizeSamples.QUOTA, 2, 5));
    HeadlineChange estimate = summary.headline().changes().get(0);

    assertThat(estimate.basis()).isEqualTo(HeadlineChange.Basis.ESTIMATED);
    assertThat(estimate.quantity()).isEqualTo(HeadlineChange.Quantity.BUSIEST_MEMBER_CPU_US);
    assertThat(new double[] {estimate.base().figure(), estimate.other().figure()})
        .containsExactly(new double[] {200, 250}, within(1e-9));
    assertThat(summary.tests().get(0).of("7").orElseThrow().throughput().ratio())
        .isCloseTo(0.5, within(0.02));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void oneClientThatWaitsForSlowDisksReplacesTheEstimateOnlyIfMembersAreUnequal(boolean quota) {
    MemberCpus cpus = quota ? SizeSamples.QUOTA : SizeSamples.UNAVAILABLE;
    List<ScenarioResult> rows = new ArrayList<>(result(cpus, 2, 5).scenarios());
    for (int members : List.of(3, 7)) {
      Scenario test =
          put(members).with(new ClosedLoad(1, 1), put(3).warmup(), put(3).measurement());
      cause = cause(members == 3 ? Cause.Kind.NONE : Cause.Kind.SLOW_DISKS, 1);
      List<RunResult> runs =
          IntStream.rangeClosed(1, 2)
              .mapToObj(run -> samples.run(test, run, members == 3 ? 5 : 35, 0))
              .toList();
      rows.add(row(test, runs, null));
    }

    Headline headline = Summary.of(SizeSamples.withSlowDisks(cpus, rows)).headline();

    assertThat(headline.lines()).hasSize(1);
    assertThat(headline.lines().get(0).text()).startsWith("86% lower throughput");
    assertThat(figure(SizeSamples.of(cpus, rows)).estimate()).isCloseTo(0.8, within(1e-9));
  }

  @Test
  void slowDisksUnderAQuotaKeepTheMeasuredChange() {
    cause = cause(Cause.Kind.SLOW_DISKS, 28);

    List<ScenarioResult> rows = result(SizeSamples.QUOTA, 2, 5).scenarios();

    assertThat(figure(SizeSamples.withSlowDisks(SizeSamples.QUOTA, rows)).estimate())
        .isCloseTo(0.5, within(0.02));
  }

  @Test
  void anAddedErrorCombinesAsARootSumOfSquaresAndAddsDegreesOfFreedom() {
    LogEstimate both = new LogEstimate(0.1, 0.03, 4).withError(0.04);

    assertThat(both.standardError()).isCloseTo(0.05, within(1e-12));
    assertThat(both.degreesOfFreedom()).isCloseTo(4 * 625 / 81.0, within(1e-9));
  }
}
