package org.etcdbench.runner;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.testing.RecordBuilder;

/**
 * Makes seeded results of a set of tests. Results vary by 6% and their runs by 3%, as on loopback.
 * A slowdown changes the latency and not the members' costs, which is the harder case.
 *
 * @param managed whether the results have members' costs
 */
public record Workload(String name, List<Scenario> tests, boolean managed, int runs) {
  private static final Instant FIRST_NIGHT = Instant.parse("2026-01-01T00:00:00Z");
  private static final double MEAN_NS = 1e6;
  private static final double NS_PER_S = 1e9;
  private static final double RESULT_CV = 0.06;
  private static final double RUN_CV = 0.03;

  /** More runs only make the properties slower. */
  private static final int MAX_RUNS = 3;

  /** The percentiles of a latency, in permille, each with its ratio to the mean. */
  private static final int[] PERMILLES = {300, 600, 850, 950, 985, 1000};

  private static final double[] FACTORS = {0.7, 0.9, 1.1, 1.4, 1.9, 2.6};

  /** Every built-in profile on managed members and under the gentle load, and custom code. */
  public static Stream<Workload> all() {
    Stream<Workload> builtIn =
        BuiltInProfiles.names().stream()
            .flatMap(
                name ->
                    Stream.of(
                        of(name, TestProfiles.plan(BuiltInProfiles.text(name).orElseThrow()), true),
                        of("gentle " + name, TestProfiles.gentle(name), false)));
    return Stream.concat(builtIn, Stream.of(custom()));
  }

  private static Workload of(String name, Plan plan, boolean managed) {
    return new Workload(name, plan.scenarios(), managed, Math.min(plan.runs(), MAX_RUNS));
  }

  /** Custom code with 8 clients, in 4 runs of 500 ms. */
  public static Workload custom() {
    Scenario code = Scenarios.custom();
    Iterations run = new Iterations(1, new IterationLength.Time(Duration.ofMillis(500)));
    return new Workload(
        "custom code", List.of(code.with(new ClosedLoad(1, 8), code.warmup(), run)), true, 4);
  }

  public Workload withRuns(int count) {
    return new Workload(name, tests, managed, count);
  }

  /** The result of a night on which each test was slower by the given factor. */
  public BenchResult night(int night, ToDoubleFunction<Scenario> slowdown) {
    return result(night, night, ResultSamples.environment("3.6.4"), slowdown);
  }

  /** One side of a comparison, 0 or 1, whose runs alternated with those of the other. */
  BenchResult side(int side, ToDoubleFunction<Scenario> slowdown) {
    Environment environment =
        name.equals("regression")
            ? ResultSamples.withMemberCpus(
                new MemberCpus(1.0, "on the same CPU", MemberCpus.Method.SIDE_BY_SIDE))
            : ResultSamples.environment("3.6.4");
    return result(side, 0, environment, slowdown);
  }

  private BenchResult result(
      int number, int night, Environment environment, ToDoubleFunction<Scenario> slowdown) {
    Instant start = FIRST_NIGHT.plus(Duration.ofDays(night));
    Random ofNight = new Random(Objects.hash(name, night) * 7919L);
    Random ofRuns = new Random(Objects.hash(name, number) * 104_729L);
    List<ScenarioResult> rows = new ArrayList<>();
    for (Scenario test : tests) {
      double level = Math.exp(RESULT_CV * ofNight.nextGaussian());
      for (Scenario row : Stream.concat(Stream.of(test), test.parts().stream()).toList()) {
        List<RunResult> measured = new ArrayList<>();
        for (int run = 1; run <= runs; run++) {
          double noise = level * Math.exp(RUN_CV * ofRuns.nextGaussian());
          measured.add(run(row, run, start, noise, slowdown.applyAsDouble(test)));
        }
        rows.add(ResultParts.row(row, measured, new Verdict(List.of())));
      }
    }
    return new BenchResult(
        BenchResult.SCHEMA_VERSION,
        "result-" + number,
        BenchResult.Status.COMPLETE,
        start,
        start.plus(Duration.ofHours(1)),
        ResultParts.profile("mine", "", List.of()),
        environment,
        rows,
        null,
        null);
  }

  private RunResult run(Scenario row, int run, Instant start, double noise, double slowdown) {
    IterationResult iteration = iteration(row, MEAN_NS * noise * slowdown);
    double bytes = 6e7 * Math.sqrt(noise);
    Map<String, MetricReading> metrics =
        Map.of(
            MemberMetrics.CPU_RAN,
            new MetricReading.Counter(1e-4 * noise * iteration.requests()),
            "process_resident_memory_bytes",
            new MetricReading.Gauge(bytes, bytes, bytes, bytes, bytes),
            "etcd_debugging_mvcc_current_revision",
            new MetricReading.Gauge(1, 9, 1, 9, 5));
    Instant from = start.plusSeconds(run);
    MemberMetrics member =
        new MemberMetrics("m1", "", from, from.plusSeconds(1), 2, 0, null, false, metrics);
    return ResultParts.run(List.of(iteration))
        .with(RunResult::run, run)
        .with(RunResult::position, run)
        .with(RunResult::startedAt, from)
        .with(
            RunResult::observed, managed ? ResultParts.observations(List.of(member)).build() : null)
        .build();
  }

  /** A closed load completes fewer requests when it is slower, and an open one does not. */
  private static IterationResult iteration(Scenario row, double meanNs) {
    double perSec =
        row.load() instanceof OpenLoad open
            ? open.peakPerSec()
            : row.clients().orElseThrow() * NS_PER_S / meanNs;
    long count =
        row.measurement().length() instanceof IterationLength.Time time
            ? Math.max(1, Math.round(perSec * time.duration().toNanos() / NS_PER_S))
            : ((IterationLength.Requests) row.measurement().length()).count();
    Latency latency = latency(count, meanNs);
    return ResultParts.iteration(
            Math.round(count / perSec * NS_PER_S),
            List.of(new OutcomeResult(Outcome.OK, latency, latency, null)))
        .with(IterationResult::startedAt, FIRST_NIGHT)
        .build();
  }

  private static Latency latency(long count, double meanNs) {
    Histogram histogram = Latency.newHistogram();
    long sumNs = 0;
    long minNs = Long.MAX_VALUE;
    long maxNs = 0;
    for (int i = 0; i < PERMILLES.length; i++) {
      long more = Math.round(count * PERMILLES[i] / 1000.0) - histogram.getTotalCount();
      long ns = Math.round(meanNs * FACTORS[i]);
      if (more > 0) {
        histogram.recordValueWithCount(ns, more);
        sumNs += ns * more;
        minNs = Math.min(minNs, ns);
        maxNs = ns;
      }
    }
    return Latency.of(histogram, sumNs, minNs, maxNs);
  }

  /** Returns the result with other rows. */
  public static BenchResult withRows(BenchResult result, List<ScenarioResult> rows) {
    return RecordBuilder.copyOf(result).with(BenchResult::scenarios, rows).build();
  }

  /** Returns the result with this finding in every row. */
  public static BenchResult withFinding(BenchResult result, Finding.Code code) {
    Verdict verdict = new Verdict(List.of(new Finding(code, "As the test states.")));
    return withRows(
        result,
        result.scenarios().stream()
            .map(row -> ResultParts.row(row.scenario(), row.runs(), verdict))
            .toList());
  }

  /** Results without a slowdown, from night 0. */
  List<BenchResult> healthyNights(int count) {
    return IntStream.range(0, count).mapToObj(night -> night(night, test -> 1)).toList();
  }

  @Override
  public String toString() {
    return name;
  }
}
