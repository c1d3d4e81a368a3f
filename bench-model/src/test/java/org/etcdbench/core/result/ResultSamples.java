package org.etcdbench.core.result;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;

/** Builds deterministic results with real histograms of synthetic latencies. Not thread-safe. */
public final class ResultSamples {

  /** The note that all members of a local cluster share a machine. */
  public static final Finding SHARED_HOST =
      new Finding(Finding.Code.SHARED_HOST, "All members share one host.");

  private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");
  private static final String LOCAL = "local: 3, 7 members";
  private static final double NS_PER_MS = 1e6;

  /** Share of a latency that every request takes; the rest is exponentially distributed. */
  private static final double FIXED_SHARE = 0.6;

  /** Number of requests in a timed iteration. */
  private static final int REQUESTS_IF_TIMED = 500;

  private final Random random = new Random(12345);
  private final List<ScenarioResult> rows = new ArrayList<>();
  private BenchResult.Status status = BenchResult.Status.COMPLETE;
  private Environment environment = environment("3.6.4");
  private List<ResumedStop> stops = List.of();
  private int position;

  /** Returns a one-client put test with a 1 s warm-up and three 1500 ms iterations. */
  public static Scenario put(int members) {
    return new ScenarioBuilder()
        .members(members)
        .data(Scenarios.data(8, 256, 100_000, KeyOrder.UNIFORM, 1))
        .warmup(new Iterations(1, new IterationLength.Time(Duration.ofSeconds(1))))
        .measurement(new Iterations(3, new IterationLength.Time(Duration.ofMillis(1500))))
        .timeout(Duration.ofSeconds(5))
        .build();
  }

  /** Returns a 100-client range test with one warm-up and three iterations of 2000 requests. */
  public static Scenario range(int members, Consistency consistency) {
    return new ScenarioBuilder()
        .members(members)
        .operation(Operation.RANGE)
        .consistency(consistency)
        .target(Target.ALL)
        .load(new ClosedLoad(100, 100))
        .data(Scenarios.data(8, 256, 100_000, KeyOrder.UNIFORM, 1))
        .warmup(new Iterations(1, new IterationLength.Requests(500, false)))
        .measurement(new Iterations(3, new IterationLength.Requests(2000, false)))
        .timeout(Duration.ofSeconds(5))
        .build();
  }

  /** Returns a typical result: two sizes, a put and a range, and three valid runs of each. */
  public static BenchResult twoSizes() {
    return new ResultSamples()
        .row(put(3), 3, 1.6, SHARED_HOST)
        .row(range(3, Consistency.LINEARIZABLE), 3, 4.8, SHARED_HOST)
        .row(put(7), 3, 2.5, SHARED_HOST)
        .row(range(7, Consistency.LINEARIZABLE), 3, 7.9, SHARED_HOST)
        .build();
  }

  /** Sets the result status, which defaults to complete. */
  public ResultSamples status(BenchResult.Status status) {
    this.status = status;
    return this;
  }

  /** Overrides the default sample environment. */
  public ResultSamples environment(Environment environment) {
    this.environment = environment;
    return this;
  }

  /** Makes this the result of resuming after these stops. */
  public ResultSamples resumedAfter(List<ResumedStop> earlier) {
    stops = earlier;
    return this;
  }

  /** Adds a row of runs in which nothing failed. */
  public ResultSamples row(Scenario scenario, int runs, double meanMs, Finding... findings) {
    List<RunResult> measured =
        IntStream.rangeClosed(1, runs)
            .mapToObj(run -> run(scenario, run, meanMs, 0, findings))
            .toList();
    return row(scenario, measured);
  }

  /** Adds a row whose verdict combines its runs' findings with the given ones. */
  public ResultSamples row(Scenario scenario, List<RunResult> runs, Finding... further) {
    List<Finding> findings =
        Stream.concat(runs.stream().flatMap(r -> r.findings().stream()), Arrays.stream(further))
            .toList();
    rows.add(ResultParts.row(scenario, runs, new Verdict(findings)));
    return this;
  }

  /**
   * A run at the mean latency, in which this many requests of each measured iteration time out. Its
   * windows are 0.2 % longer than its requests fill.
   */
  public RunResult run(
      Scenario scenario, int run, double meanMs, int timeouts, Finding... findings) {
    List<IterationResult> iterations = new ArrayList<>();
    for (int i = 1; i <= scenario.warmup().count(); i++) {
      iterations.add(iteration(scenario, IterationResult.Kind.WARMUP, i, meanMs * 2, 0));
    }
    // runs differ from each other more than the iterations inside one do
    double ofRun = meanMs * (0.98 + 0.04 * random.nextDouble());
    for (int i = 1; i <= scenario.measurement().count(); i++) {
      iterations.add(iteration(scenario, IterationResult.Kind.MEASUREMENT, i, ofRun, timeouts));
    }
    return run(run, iterations, findings);
  }

  /** Withholds these figures of the last row. */
  public ResultSamples withholding(Slo.Figure... figures) {
    ScenarioResult last = rows.remove(rows.size() - 1);
    rows.add(
        ResultParts.row(
            last.scenario(),
            last.runs(),
            new Verdict(last.verdict().findings(), List.of(figures))));
    return this;
  }

  public RunResult run(int run, List<IterationResult> iterations, Finding... findings) {
    position++;
    return ResultParts.run(iterations)
        .with(RunResult::run, run)
        .with(RunResult::position, position)
        .with(RunResult::startedAt, START.plusSeconds(60L * position))
        .with(RunResult::pinned, List.of("m1=1"))
        .with(RunResult::findings, List.of(findings))
        .build();
  }

  /** An iteration at the mean latency, of which this many requests time out. */
  public IterationResult iteration(
      Scenario scenario, IterationResult.Kind kind, int index, double meanMs, int timeouts) {
    int requests =
        scenario.measurement().length() instanceof IterationLength.Requests length
            ? (int) length.count()
            : REQUESTS_IF_TIMED;
    List<OutcomeResult> outcomes = new ArrayList<>();
    if (timeouts < requests) {
      outcomes.add(outcome(Outcome.OK, latency(requests - timeouts, meanMs)));
    }
    if (timeouts > 0) {
      outcomes.add(outcome(Outcome.TIMEOUT, latency(timeouts, meanMs * 10)));
    }
    long busyNs = outcomes.stream().mapToLong(o -> o.response().sumNs()).sum();
    long windowNs = busyNs / scenario.clients().orElseThrow() * 1002 / 1000;
    return ResultParts.iteration(windowNs, outcomes)
        .with(IterationResult::kind, kind)
        .with(IterationResult::index, index)
        .with(IterationResult::startedAt, START)
        .build();
  }

  /** The result of the rows so far. */
  public BenchResult build() {
    return new BenchResult(
        BenchResult.SCHEMA_VERSION,
        "20260131T120000Z-quick",
        status,
        START,
        START.plusSeconds(3600),
        RecordBuilder.copyOf(ResultParts.profile("quick", "name: quick\n", List.of("runs=3")))
            .with(BenchResult.ProfileSource::resumedStops, stops)
            .build(),
        environment,
        rows,
        null,
        null);
  }

  /** Returns the sample environment with other client libraries or driver settings. */
  public static Environment withDriverDetail(String detail) {
    return environment("3.6.4", detail);
  }

  /** Returns a sample environment. */
  public static Environment environment(String etcdVersion) {
    return environment(etcdVersion, "grpc-java 1.84.0, netty 4.2.17");
  }

  /** Returns the sample environment with members that were made unequal by these settings. */
  public static Environment withWhatIf(String settings) {
    Environment usual = environment("3.6.4");
    return RecordBuilder.copyOf(usual).with(Environment::whatIf, settings).build();
  }

  /** Returns the sample environment with members that were already running. */
  public static Environment ofExistingCluster() {
    return environment("existing members at http://etcd-1.example.org:2379", "3.6.4", "", null);
  }

  /** Returns the sample environment with these CPUs for its members. */
  public static Environment withMemberCpus(MemberCpus cpus) {
    return environment(LOCAL, "3.6.4", "", cpus);
  }

  private static Environment environment(String etcdVersion, String driverDetail) {
    return environment(LOCAL, etcdVersion, driverDetail, null);
  }

  private static Environment environment(
      String cluster, String etcdVersion, String driverDetail, @Nullable MemberCpus cpus) {
    return new Environment(
        "0.1.0",
        "lean",
        driverDetail,
        cluster,
        etcdVersion,
        "etcd on the PATH",
        "Linux",
        "6.1.0",
        "amd64",
        "Sample CPU",
        8,
        16L << 30,
        "OpenJDK 64-Bit Server VM 17.0.15+6-Debian-1deb12u1",
        List.of("-Xmx1g"),
        "ext4",
        null,
        cpus,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private static OutcomeResult outcome(Outcome outcome, Latency latency) {
    return new OutcomeResult(outcome, latency, latency, null);
  }

  private Latency latency(int count, double meanMs) {
    Histogram histogram = Latency.newHistogram();
    long sumNs = 0;
    long minNs = Long.MAX_VALUE;
    long maxNs = 0;
    for (int i = 0; i < count; i++) {
      // StrictMath gives the same bits on every machine
      double exponential = -StrictMath.log(1 - random.nextDouble());
      double ms = meanMs * (FIXED_SHARE + (1 - FIXED_SHARE) * exponential);
      long ns = (long) (ms * NS_PER_MS);
      histogram.recordValue(ns);
      sumNs += ns;
      minNs = Math.min(minNs, ns);
      maxNs = Math.max(maxNs, ns);
    }
    return Latency.of(histogram, sumNs, minNs, maxNs);
  }
}
