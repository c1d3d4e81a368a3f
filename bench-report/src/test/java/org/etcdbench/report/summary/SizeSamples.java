package org.etcdbench.report.summary;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;

/** The tests of the profile quick with 3 and 7 members on 2 CPUs, under different CPU limits. */
final class SizeSamples {
  static final MemberCpus QUOTA =
      new MemberCpus(0.1, "by a control group", MemberCpus.Method.SIMULTANEOUS_QUOTA);
  static final MemberCpus DEDICATED =
      new MemberCpus(1.0, "pinned by CPU affinity", MemberCpus.Method.DEDICATED);
  static final MemberCpus UNAVAILABLE = new MemberCpus(null, "CPU limits are not available", null);

  private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");

  private final ResultSamples samples = new ResultSamples();
  private final List<ScenarioResult> rows = new ArrayList<>();
  private final MemberCpus cpus;
  private final int runs;
  private final List<Integer> sizes;

  private SizeSamples(MemberCpus cpus, int runs, List<Integer> sizes) {
    this.sizes = sizes;
    this.cpus = cpus;
    this.runs = runs;
  }

  /**
   * With 7 members, writes from 100 clients to all members take 25% longer, linearizable reads as
   * long, and serializable reads 40% as long. The busiest member uses half as much CPU.
   */
  static BenchResult of(MemberCpus cpus, int runs) {
    return of(cpus, runs, List.of(3, 7));
  }

  static BenchResult of(MemberCpus cpus, int runs, List<Integer> sizes) {
    SizeSamples result = new SizeSamples(cpus, runs, sizes);
    result.test(null, Target.LEADER, 1, 2);
    result.test(null, Target.LEADER, 100, 1.6);
    result.test(null, Target.ALL, 100, 1.25);
    result.test(Consistency.LINEARIZABLE, Target.ALL, 100, 1);
    result.test(Consistency.LINEARIZABLE, Target.LEADER, 1, 1.5);
    result.test(Consistency.SERIALIZABLE, Target.LEADER, 1, 1);
    result.test(Consistency.SERIALIZABLE, Target.ALL, 100, 0.4);
    return of(cpus, result.rows);
  }

  static BenchResult of(MemberCpus cpus, List<ScenarioResult> rows) {
    return of(environment(cpus, null, null), rows);
  }

  static BenchResult withSlowDisks(MemberCpus cpus, List<ScenarioResult> rows) {
    return of(environment(cpus, "sync-delay=m4-m7=28ms", null), rows);
  }

  static BenchResult withoutSyncsInExtraRuns(MemberCpus cpus, List<ScenarioResult> rows) {
    return of(environment(cpus, null, true), rows);
  }

  private static BenchResult of(Environment environment, List<ScenarioResult> rows) {
    BenchResult empty = new ResultSamples().build();
    return RecordBuilder.copyOf(empty)
        .with(BenchResult::environment, environment)
        .with(BenchResult::scenarios, rows)
        .build();
  }

  private void test(@Nullable Consistency reads, Target target, int clients, double slowdown) {
    for (int members : sizes) {
      Scenario put = ResultSamples.put(members);
      Scenario test =
          ScenarioBuilder.copyOf(put)
              .members(members)
              .operation(reads == null ? Operation.PUT : Operation.RANGE)
              .consistency(reads)
              .target(target)
              .load(new ClosedLoad(clients, clients))
              .build();
      double meanMs = (clients == 1 ? 2 : 20) * (members == 3 ? 1 : slowdown);
      boolean throttled = cpus.throttles() && cpus.appliesTo(test);
      Cause.Kind kind =
          throttled ? Cause.Kind.LEADER_CPU : clients == 1 ? Cause.Kind.NONE : Cause.Kind.CPU;
      rows.add(
          new ScenarioResult(
              test,
              IntStream.rangeClosed(1, runs)
                  .mapToObj(
                      run ->
                          observed(
                              samples.run(test, run, meanMs, 0),
                              target.equals(Target.ALL) ? members : 1,
                              members == 3 ? 0.4 : 0.2,
                              throttled))
                  .toList(),
              new Verdict(List.of(ResultSamples.SHARED_HOST)),
              ResultParts.cause(kind, List.of(), "evidence", "", Map.of()),
              null,
              null));
    }
  }

  static RunResult observed(RunResult run, int serving, double busiestCpus, boolean throttled) {
    MemberMetrics idle = member("m1", 0.1);
    MemberMetrics busy = member("m2", busiestCpus);
    List<MemberMetrics> members =
        List.of(
            idle,
            throttled
                ? busy.with(
                    MemberMetrics.CPU_THROTTLED, new MetricReading.Gauge(90, 90, 90, 90, 90))
                : busy);
    return RecordBuilder.copyOf(run)
        .with(
            RunResult::pinned,
            IntStream.rangeClosed(1, serving).mapToObj(member -> "m" + member + "=1").toList())
        .with(RunResult::observed, ResultParts.observations(members).build())
        .with(RunResult::findings, List.of())
        .build();
  }

  private static MemberMetrics member(String name, double cpus) {
    return new MemberMetrics(
        name,
        "http://127.0.0.1:1",
        START,
        START.plusSeconds(1),
        2,
        0,
        null,
        false,
        Map.of("process_cpu_seconds_total", new MetricReading.Counter(cpus)));
  }

  private static Environment environment(
      MemberCpus cpus, @Nullable String whatIf, @Nullable Boolean withoutSyncs) {
    Environment usual = ResultSamples.environment("3.6.4");
    return RecordBuilder.copyOf(usual)
        .with(Environment::cpus, 2)
        .with(Environment::memberCpus, cpus)
        .with(Environment::whatIf, whatIf)
        .with(Environment::extraRunsWithoutSyncs, withoutSyncs)
        .build();
  }
}
