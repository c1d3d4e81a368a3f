package org.etcdbench.core.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.InFlight;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratorChecksTest {
  private static final long WINDOW_NS = 10_000_000_000L;
  private static final long SERVICE_NS = 2_000_000;
  private static final int REQUESTS = 10_000;

  /** 10 000 requests of 2 ms in 10 s. */
  private static final InFlight TWO = new InFlight(5000, 2.0, 0.005, 0);

  private static final ScheduleResult IN_TIME =
      ResultParts.schedule(REQUESTS, REQUESTS, 2, 2, 0, 3);

  private long windowNs = WINDOW_NS;
  private double busiestPct = 20;
  private double machineBusyPct = 50;
  private long serviceNs = SERVICE_NS;
  private long startDelayNs = 50_000;
  private List<String> membersHere = List.of();
  private int requests = REQUESTS;
  private @Nullable InFlight inFlight = TWO;
  private ScheduleResult schedule = IN_TIME;
  private DriverKind driver = DriverKind.LEAN;

  private List<Finding> findings(int iterations) {
    Load open = new OpenLoad(10, new Rate.Constant(1000), Arrival.CONSTANT, 100);
    List<IterationResult> all =
        java.util.stream.IntStream.rangeClosed(1, iterations)
            .mapToObj(i -> iteration(i, schedule))
            .toList();
    return GeneratorChecks.of(row(open, all));
  }

  private ScenarioResult row(Load load, List<IterationResult> iterations) {
    Scenario put = Scenarios.put(3, 1);
    IterationLength length = new IterationLength.Time(Duration.ofNanos(WINDOW_NS));
    Scenario scenario =
        new ScenarioBuilder()
            .members(3)
            .driver(driver)
            .operation(put.operation())
            .target(put.target())
            .load(load)
            .data(put.data())
            .warmup(new Iterations(0, length))
            .measurement(new Iterations(1, length))
            .build();
    RunResult run =
        ResultParts.run(iterations)
            .with(
                RunResult::observed,
                ResultParts.observations(List.of())
                    .with(Observations::machine, new MachineUse(2, machineBusyPct, 0, null))
                    .with(Observations::membersHere, membersHere)
                    .build())
            .with(
                RunResult::findings,
                List.of(new Finding(Code.SHARED_HOST, "m1 and m2 run on one machine")))
            .build();
    return ResultParts.row(scenario, List.of(run), new Verdict(List.of()));
  }

  private IterationResult iteration(int index, @Nullable ScheduleResult of) {
    OutcomeResult ok =
        new OutcomeResult(
            Outcome.OK,
            latency(serviceNs + startDelayNs),
            latency(serviceNs),
            latency(startDelayNs));
    GeneratorResult generator =
        ResultParts.generator(windowNs, windowNs / 4, busiestPct, REQUESTS, inFlight, of);
    return ResultParts.iteration(windowNs, List.of(ok))
        .with(IterationResult::index, index)
        .with(IterationResult::generator, generator)
        .build();
  }

  private Latency latency(long ns) {
    Histogram histogram = Latency.newHistogram();
    histogram.recordValueWithCount(ns, requests);
    return Latency.of(histogram, ns * requests, ns, ns);
  }

  @Test
  void findsNothingWrongWithAGeneratorThatIsOnTime() {
    assertThat(findings(1)).isEmpty();
    assertThat(findings(3)).isEmpty();
  }

  @Test
  void findsNothingWhereNothingWasRecorded() {
    IterationResult old =
        ResultParts.iteration(
                WINDOW_NS, List.of(new OutcomeResult(Outcome.OK, latency(5), latency(5), null)))
            .build();

    assertThat(GeneratorChecks.of(row(new ClosedLoad(1, 1), List.of(old)))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1.8, true", "1.9, false", "2.1, false", "2.3, true", "4, true"})
  void comparesRecordedAndSampledRequestsInFlight(double seen, boolean off) {
    inFlight = new InFlight(5000, seen, 0.005, 0);

    assertThat(findings(1)).extracting(Finding::code).containsExactly(codes(off));
  }

  private static Code[] codes(boolean off) {
    return off ? new Code[] {Code.LITTLES_LAW} : new Code[0];
  }

  @Test
  void reportsBothCounts() {
    inFlight = new InFlight(5000, 4, 0.005, 0);

    assertThat(findings(2))
        .containsExactly(
            new Finding(
                Code.LITTLES_LAW,
                "throughput × mean service time implies 2.000 requests in flight, but 4.000 were observed"));
  }

  @ParameterizedTest
  @CsvSource({"0.1, 0", "0.005, 300000"})
  void allowsForSamplingErrorAndLateSamples(double standardError, double lateNs) {
    // a difference of 0.25 is within three standard errors, or 1000/s x 0.3 ms of sampling delay
    inFlight = new InFlight(50, 1.75, standardError, lateNs);

    assertThat(findings(1)).isEmpty();
  }

  @Test
  void blamesABusyThreadUnlessThereIsNothingElseToDo() {
    busiestPct = 93.4;

    assertThat(findings(1))
        .containsExactly(
            new Finding(
                Code.GENERATOR_LIMITED,
                "the generator's busiest thread used 93% of a CPU (limit 70%), so latencies include queueing in the generator"));

    driver = DriverKind.LOOPBACK;
    assertThat(findings(1)).isEmpty();
  }

  @Test
  void namesRequestsThatWereSentLate() {
    startDelayNs = 1_500_000;

    assertThat(findings(1))
        .extracting(Finding::code, Finding::message)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple(
                Code.GENERATOR_LIMITED,
                "requests were sent late: start delay p99.9 is 1.500 ms (limit 1.000 ms); response times include this delay"));
    assertThat(findings(4)).isEqualTo(findings(1));
  }

  @ParameterizedTest
  @CsvSource({"8, SENT_LATE", "12, GENERATOR_LIMITED"})
  void aStartDelayInvalidatesARowOnlyIfItRaisesALatencyByATenth(long delayMs, Code code) {
    serviceNs = 100_000_000;
    startDelayNs = delayMs * 1_000_000;
    inFlight = null;

    assertThat(findings(1)).extracting(Finding::code).containsExactly(code);
  }

  @Test
  void doesNotBlameTheGeneratorForAWaitForSlots() {
    startDelayNs = 50_000_000;
    schedule = ResultParts.schedule(REQUESTS, REQUESTS, 2, 2, 400, 50);

    assertThat(findings(1))
        .containsExactly(
            new Finding(
                Code.WAITED_FOR_SLOTS,
                "400 of 10000 requests were queued because max-in-flight was reached; their response times include the wait"));
  }

  @Test
  void callsAClusterOverloadedThatDoesNotTakeWhatIsDue() {
    schedule = ResultParts.schedule(REQUESTS, 9000, 100, 100, 5000, 1000);

    assertThat(findings(1))
        .extracting(Finding::code)
        .containsExactly(Code.OVERLOADED, Code.WAITED_FOR_SLOTS);
    assertThat(findings(1).get(0).message())
        .isEqualTo(
            "10.0% of the 10000 scheduled requests were not sent in time: max-in-flight was reached and up to 1000 requests were queued");
  }

  @Test
  void callsItselfLimitedWhenItDidNotSendWithSlotsToSpare() {
    schedule = ResultParts.schedule(REQUESTS, 8000, 100, 100, 0, 2000);

    assertThat(findings(1))
        .containsExactly(
            new Finding(
                Code.GENERATOR_LIMITED,
                "20.0% of the 10000 scheduled requests were not sent in time: the generator"
                    + " could not keep up"));
  }

  @ParameterizedTest
  @CsvSource({"10000, p99.9", "9999, p99", "1000, p99", "999, p90", "100, p90"})
  void judgesByAsHighAPercentileAsTheRequestsAllow(int count, String percentile) {
    requests = count;
    startDelayNs = 1_500_000;
    inFlight = null;
    schedule = ResultParts.schedule(count, count, 0, 0, 0, 0);

    assertThat(findings(1).get(0).message()).contains("start delay " + percentile + " is 1.500 ms");
  }

  @Test
  void doesNotJudgeAHandfulOfRequests() {
    requests = 99;
    startDelayNs = 1_500_000;
    inFlight = null;
    schedule = ResultParts.schedule(99, 99, 0, 0, 0, 0);

    assertThat(findings(1)).isEmpty();
  }

  @Test
  void callsAClusterOverloadedThatFallsBehindWithinItsSlots() {
    // 1000 in flight on average and 2000 at the end: the backlog grows steadily
    inFlight = new InFlight(2000, 1000, 5, 0);
    schedule = ResultParts.schedule(REQUESTS, REQUESTS, 2000, 2000, 0, 0);

    assertThat(findings(1))
        .contains(
            new Finding(
                Code.OVERLOADED,
                "the cluster fell behind: 2000 of the 10000 scheduled requests finished after the measurement window, compared with an average of 1000 in flight"));
  }

  @Test
  void manyRequestsInFlightAreNotAnOverload() {
    inFlight = new InFlight(2000, 1000, 5, 0);
    schedule = ResultParts.schedule(REQUESTS, REQUESTS, 1100, 1100, 0, 0);

    assertThat(findings(1)).extracting(Finding::code).doesNotContain(Code.OVERLOADED);
  }

  @Test
  void saysOnlyThatRequestsWereLateWhereMembersTakeTheCpus() {
    membersHere = List.of("m1");
    startDelayNs = 9_000_000;
    assertThat(findings(1)).extracting(Finding::code).containsExactly(Code.SENT_LATE);

    startDelayNs = 11_000_000;
    assertThat(findings(1)).extracting(Finding::code).containsExactly(Code.GENERATOR_LIMITED);
  }

  @Test
  void ignoresTooFewSamples() {
    inFlight = new InFlight(29, 9, 0, 0);
    assertThat(findings(1)).isEmpty();

    inFlight = new InFlight(30, 9, 0, 0);
    assertThat(findings(1)).extracting(Finding::code).containsExactly(Code.LITTLES_LAW);
  }

  @ParameterizedTest
  @CsvSource({"10, 6, false", "10, 40, false", "10, 60, true", "300, 16, true"})
  void aFinalBacklogIsAnOverloadOnlyIfItIsSustainedOrLarge(
      long latencyMs, long late, boolean overloaded) {
    requests = 500;
    serviceNs = latencyMs * 1_000_000;
    inFlight = null;
    schedule = ResultParts.schedule(500, 500, late, late, 0, 1);

    assertThat(findings(1))
        .extracting(Finding::code)
        .isEqualTo(overloaded ? List.of(Code.OVERLOADED) : List.of());
  }

  @Test
  void aPauseOfTheGeneratorAtTheEndIsNotAnOverload() {
    schedule = ResultParts.schedule(REQUESTS, 9500, 502, 502, 0, 500);

    assertThat(findings(1)).isEmpty();
  }

  @Test
  void findsAnOverloadWhoseBacklogIsLessThanTwiceItsMean() {
    inFlight = new InFlight(363, 186, 6.4, 0);
    schedule = ResultParts.schedule(1200, 1198, 338, 338, 0, 34);

    assertThat(findings(1)).extracting(Finding::code).contains(Code.OVERLOADED);
  }

  @ParameterizedTest
  @CsvSource({
    "60, 95, false, true",
    "60, 80, false, false",
    "40, 95, false, false",
    "60, 95, true, false"
  })
  void lowersTheThreadLimitIfOtherProgramsSaturateTheMachine(
      double threadPct, double machinePct, boolean localMembers, boolean limited) {
    busiestPct = threadPct;
    machineBusyPct = machinePct;
    membersHere = localMembers ? List.of("m1") : List.of();

    assertThat(findings(1).stream().anyMatch(Finding::invalidates)).isEqualTo(limited);
  }

  @Test
  void findsAnOverloadOfAnEighthInAShortWindow() {
    windowNs = 2_000_000_000L;
    inFlight = new InFlight(361, 79, 2.2, 0);
    schedule = ResultParts.schedule(1200, 1200, 144, 144, 0, 20);

    assertThat(findings(1)).extracting(Finding::code).contains(Code.OVERLOADED);
  }

  @Test
  void aPartToleratesTheSameStartDelayAsItsTestOnASharedMachine() {
    membersHere = List.of("m1");
    startDelayNs = 5_000_000;
    List<IterationResult> windows = List.of(iteration(1, IN_TIME));
    ScenarioResult whole =
        row(new OpenLoad(10, new Rate.Constant(1000), Arrival.CONSTANT, 100), windows);

    ScenarioResult part =
        new Judge(0.1, false)
            .judgePart(whole.scenario(), List.of(new ResultSamples().run(1, windows)), whole);

    assertThat(part.verdict().findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"10000, OVERLOADED", "9700, GENERATOR_LIMITED"})
  void aLoadThatFellBehindIsBlamedOnWhoeverHoldsTheBacklog(long sent, Code expected) {
    schedule = new ScheduleResult(REQUESTS, sent, 302, 302, 0, 300, 300L, true, null);

    assertThat(findings(1)).extracting(Finding::code).containsExactly(expected);
  }
}
