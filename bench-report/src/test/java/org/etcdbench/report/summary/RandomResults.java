package org.etcdbench.report.summary;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Finding;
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
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.RecordBuilder;

/** Seeded results that vary in sizes, CPU limits, runs, noise, bottlenecks and validity. */
final class RandomResults {
  private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");
  private static final int REQUESTS = 2_000;

  private static final List<MemberCpus> CPUS =
      List.of(SizeSamples.QUOTA, SizeSamples.UNAVAILABLE, MemberCpus.SHARED_ON_REQUEST);
  private static final List<List<Integer>> SIZES =
      List.of(List.of(3, 7), List.of(3, 5, 7), List.of(1, 3), List.of(3, 7), List.of(3));

  private final ResultSamples samples = new ResultSamples();
  private final Random random;
  private final MemberCpus cpus;
  private final int runs;
  private final int extraRuns;

  private RandomResults(int seed) {
    this.random = new Random(31L * seed * seed);
    this.cpus = CPUS.get(seed % CPUS.size());
    this.runs = 1 + random.nextInt(4);
    this.extraRuns = random.nextBoolean() ? 0 : runs + random.nextInt(3);
  }

  /** Fifteen consecutive seeds combine every CPU limit with every list of sizes. */
  static BenchResult of(int seed) {
    RandomResults random = new RandomResults(seed);
    List<ScenarioResult> rows = new ArrayList<>();
    for (int members : SIZES.get(seed % SIZES.size())) {
      rows.add(random.row(ResultSamples.put(members), 1));
      rows.add(random.row(ResultSamples.put(members), 100));
      rows.add(random.row(ResultSamples.range(members, Consistency.SERIALIZABLE), 100));
    }
    BenchResult result =
        seed % 4 == 0
            ? SizeSamples.withSlowDisks(random.cpus, rows)
            : SizeSamples.of(random.cpus, rows);
    return result.withObjectives(List.of(Slo.parse("put.mean<10ms"), Slo.parse("range.qps>5000")));
  }

  private ScenarioResult row(Scenario like, int clients) {
    Scenario test =
        like.with(
            new ClosedLoad(clients, clients),
            new Iterations(0, like.warmup().length()),
            new Iterations(1, like.measurement().length()));
    List<Finding> findings = new ArrayList<>(List.of(ResultSamples.SHARED_HOST));
    if (random.nextInt(20) == 0) {
      findings.add(new Finding(Finding.Code.LEADER_CHANGED, "m1, then m2"));
    }
    Cause.Kind cause =
        test.writes() && random.nextInt(test.saturates() ? 6 : 2) == 0
            ? Cause.Kind.SLOW_DISKS
            : Cause.Kind.CPU;
    return new ScenarioResult(
        test,
        runs(test, runs),
        new Verdict(findings),
        ResultParts.cause(cause, List.of(), "evidence", "", Map.of()),
        null,
        test.saturates() && extraRuns > 0
            ? ResultParts.row(test, runs(test, extraRuns), new Verdict(List.of()))
            : null);
  }

  private List<RunResult> runs(Scenario test, int count) {
    double meanMs = (test.saturates() ? 20 : 2) * factor(0.4);
    double cpuUs = 100 * factor(0.4);
    double noise = random.nextBoolean() ? 0.01 : 0.2;
    return IntStream.rangeClosed(1, count)
        .mapToObj(
            run ->
                observed(
                    test, samples.run(test, run, meanMs * factor(noise), 0), cpuUs * factor(noise)))
        .toList();
  }

  private double factor(double deviation) {
    return Math.exp(deviation * random.nextGaussian());
  }

  private RunResult observed(Scenario test, RunResult run, double cpuUs) {
    MemberMetrics member =
        new MemberMetrics(
            "m1",
            "http://127.0.0.1:1",
            START,
            START.plusSeconds(1),
            2,
            0,
            null,
            false,
            Map.of(MemberMetrics.CPU_RAN, new MetricReading.Counter(REQUESTS * cpuUs / 1e6)));
    if (cpus.throttles() && cpus.appliesTo(test)) {
      member =
          member.with(MemberMetrics.CPU_THROTTLED, new MetricReading.Gauge(90, 90, 90, 90, 90));
    }
    return RecordBuilder.copyOf(run)
        .with(
            RunResult::pinned,
            IntStream.rangeClosed(1, test.members()).mapToObj(one -> "m" + one + "=1").toList())
        .with(
            RunResult::observed,
            ResultParts.observations(List.of(member))
                .with(Observations::serverCount, new ServerCount("handled", REQUESTS, REQUESTS))
                .build())
        .with(RunResult::findings, List.of())
        .build();
  }
}
