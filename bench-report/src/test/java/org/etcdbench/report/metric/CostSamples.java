package org.etcdbench.report.metric;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.RecordBuilder;

/**
 * Results with members' metrics, for a build whose properties are factors of a usual build's.
 *
 * <p>Writes and then reads share members in odd runs. In even runs the reads come first, on empty
 * members. Each revision takes 4 kB of memory.
 *
 * @param writeLatency scales the latency of writes, and so the number of revisions
 */
public record CostSamples(double cpu, double memory, double writeLatency, double sync) {
  public static final CostSamples USUAL = new CostSamples(1, 1, 1, 1);
  public static final Scenario WRITES = ResultSamples.put(3);
  public static final Scenario READS = ResultSamples.range(3, Consistency.LINEARIZABLE);

  private static final int RUNS = 6;

  /** A result whose runs alternate with those of every other result. */
  public BenchResult result(long seed) {
    Random random = new Random(seed);
    ResultSamples samples = new ResultSamples();
    List<RunResult> writes = new ArrayList<>();
    List<RunResult> reads = new ArrayList<>();
    for (int run = 1; run <= RUNS; run++) {
      double written = 10_000 * noise(random) / writeLatency;
      double stored = run % 2 == 1 ? written : 1;
      writes.add(observed(samples.run(WRITES, run, 1.6 * writeLatency, 0), 1, written, random));
      reads.add(observed(samples.run(READS, run, 4.8, 0), stored, stored, random));
    }
    return samples.row(WRITES, writes).row(READS, reads).build();
  }

  /** A result of the usual build that has no members' metrics. */
  public static BenchResult unobserved() {
    return new ResultSamples().row(WRITES, RUNS, 1.6).row(READS, RUNS, 4.8).build();
  }

  private static double noise(Random random) {
    return 1 + 0.005 * random.nextGaussian();
  }

  private RunResult observed(RunResult run, double first, double last, Random random) {
    double requests = run.measured().stream().mapToLong(IterationResult::requests).sum();
    double scale = memory * noise(random);
    MetricReading.Gauge bytes = gauge(scale * (5e7 + 4e3 * first), scale * (5e7 + 4e3 * last));
    long writes = Math.round(last - first);
    Map<String, MetricReading> metrics =
        Map.of(
            MemberMetrics.CPU_RAN,
            new MetricReading.Counter(1e-4 * requests * cpu * noise(random)),
            "process_resident_memory_bytes",
            bytes,
            "go_memstats_sys_bytes",
            bytes,
            "etcd_debugging_mvcc_current_revision",
            gauge(first, last),
            "etcd_server_proposals_committed_total",
            new MetricReading.Counter(writes),
            MemberMetrics.DISK_WRITTEN,
            new MetricReading.Counter(3001.0 * writes),
            "etcd_disk_wal_write_bytes_total",
            new MetricReading.Counter(2002.0 * writes),
            "etcd_network_peer_sent_bytes_total",
            new MetricReading.Counter(703.0 * writes),
            "etcd_disk_wal_fsync_duration_seconds",
            new MetricReading.Histogram(writes, 3e-4 * writes * sync * noise(random), List.of()));
    Instant from = run.startedAt();
    MemberMetrics member =
        new MemberMetrics("m1", "", from, from.plusSeconds(1), 2, 0, null, false, metrics);
    return RecordBuilder.copyOf(run)
        .with(RunResult::startedAt, from)
        .with(RunResult::observed, ResultParts.observations(List.of(member)).build())
        .build();
  }

  private static MetricReading.Gauge gauge(double first, double last) {
    return new MetricReading.Gauge(first, last, first, last, (first + last) / 2);
  }
}
