package org.etcdbench.core.result;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.testing.RecordBuilder;

/**
 * Builds nightly pairs of builds that were loaded side by side, from 1 January 2026. The machine's
 * speed varies by 20% between nights, and the ratio of the builds by 1%.
 */
public final class PairSamples {
  /** A test in which the builds share a CPU. */
  public static final Scenario TOGETHER = Scenarios.put(1, 96);

  /** A test in which the builds take turns. */
  public static final Scenario IN_TURN = ResultSamples.put(3);

  private static final Instant FIRST = Instant.parse("2026-01-01T02:00:00Z");
  private static final int RUNS = 8;
  private static final List<ScenarioResult> ROWS =
      new ResultSamples().row(TOGETHER, RUNS, 1.6).row(IN_TURN, RUNS, 1.6).build().scenarios();

  private final Random random = new Random(164);
  private final List<BenchResult> results = new ArrayList<>();
  private boolean recorded = true;
  private String referenceCommit = commit(0);
  private double referenceCpu = 1;
  private int night;

  /** The commit of the build in this night, counted from 1. */
  public static String commit(int night) {
    return String.format(Locale.ROOT, "c0de%03d", night);
  }

  /** The following results state neither their partner nor their commit. */
  public PairSamples unrecorded() {
    recorded = false;
    return this;
  }

  /** The following nights have this reference, which needs this factor of the usual CPU time. */
  public PairSamples reference(String commit, double cpu) {
    referenceCommit = commit;
    referenceCpu = cpu;
    return this;
  }

  /** Adds nights whose build needs this factor of the usual CPU time. */
  public PairSamples add(int nights, double cpu) {
    for (int i = 0; i < nights; i++) {
      Instant start = FIRST.plus(Duration.ofDays(night++));
      double machine = noise(0.2);
      results.add(side(start, 0, referenceCommit, machine * referenceCpu));
      results.add(side(start, 1, commit(night), machine * cpu * noise(0.01)));
    }
    return this;
  }

  /** Both sides of each night, the reference first. */
  public List<BenchResult> results() {
    return List.copyOf(results);
  }

  public List<ResultSummary> summaries() {
    return results.stream().map(ResultSummary::of).toList();
  }

  private double noise(double deviation) {
    return Math.exp(deviation * random.nextGaussian());
  }

  /** The sides start a second apart, so their IDs differ in more than the suffix. */
  private static String id(Instant start, int side) {
    return start.plusSeconds(side).toString().replaceAll("[-:]", "")
        + "-regression-"
        + (side == 0 ? "a" : "b");
  }

  private BenchResult side(Instant start, int side, String commit, double cpu) {
    List<ScenarioResult> rows = new ArrayList<>();
    for (ScenarioResult row : ROWS) {
      List<RunResult> runs = row.runs().stream().map(run -> observed(run, start, cpu)).toList();
      rows.add(ResultParts.row(row.scenario(), runs, row.verdict()));
    }
    BenchResult result =
        new BenchResult(
            BenchResult.SCHEMA_VERSION,
            id(start, side),
            BenchResult.Status.COMPLETE,
            start.plusSeconds(side),
            start.plusSeconds(300),
            ResultParts.profile("regression", "", List.of()),
            ResultSamples.withMemberCpus(
                new MemberCpus(1.0, "on the same CPU", MemberCpus.Method.SIDE_BY_SIDE)),
            rows,
            null,
            null);
    return recorded
        ? result.withEtcdGitSha(commit).withPair(new PairSide(side, id(start, 1 - side), null))
        : result;
  }

  private RunResult observed(RunResult run, Instant start, double cpu) {
    double requests = run.measured().stream().mapToLong(IterationResult::requests).sum();
    double bytes = 6e7 * noise(0.01);
    double revision = 9000 * noise(0.02);
    Map<String, MetricReading> metrics =
        Map.of(
            MemberMetrics.CPU_RAN,
            new MetricReading.Counter(1e-4 * requests * cpu * noise(0.005)),
            "process_resident_memory_bytes",
            new MetricReading.Gauge(5e7, bytes, 5e7, bytes, bytes),
            "etcd_debugging_mvcc_current_revision",
            new MetricReading.Gauge(1, revision, 1, revision, revision / 2));
    Instant from = start.plusSeconds(10L * run.run());
    MemberMetrics member =
        new MemberMetrics("m1", "", from, from.plusSeconds(1), 2, 0, null, false, metrics);
    return RecordBuilder.copyOf(run)
        .with(RunResult::startedAt, from)
        .with(RunResult::observed, ResultParts.observations(List.of(member)).build())
        .build();
  }
}
