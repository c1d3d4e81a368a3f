package org.etcdbench.core.result;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.util.Units;

/**
 * A resource that managed members use for a load. It is derived from the metrics of a run, so that
 * stored results have it too. An existing cluster has no costs, because its other clients add to
 * them.
 */
public enum MemberCost {
  /** CPU time of all members for each request, in nanoseconds. */
  CPU("cpu"),
  /** Peak memory that the Go runtime of the largest member obtained, in bytes. Mostly the heap. */
  HEAP("memory.heap"),
  /** Peak resident memory of the largest member, in bytes. Includes the mapped database. */
  RESIDENT("memory.resident"),
  /** Bytes that all members wrote to their disks for each write. Known for local members only. */
  DISK_BYTES("bytes.disk"),
  /** Bytes that all members appended to their write-ahead logs for each write. */
  WAL_BYTES("bytes.wal"),
  /** Bytes that all members sent to their peers for each write. */
  PEER_BYTES("bytes.peer");

  /** etcd counts CPU time in steps of 10 ms, which is 5% of this. */
  private static final double MIN_CPU_SECONDS = 0.2;

  /** With fewer writes, heartbeats and other background work dominate the bytes. */
  private static final int MIN_WRITES = 100;

  /** Every metric that a cost is derived from. A trend reads no others. */
  static final Set<String> METRICS =
      Set.of(
          MemberMetrics.CPU_RAN,
          MemberMetrics.DISK_WRITTEN,
          EtcdMetric.CPU_SECONDS.id(),
          EtcdMetric.GO_OBTAINED_BYTES.id(),
          EtcdMetric.RESIDENT_BYTES.id(),
          EtcdMetric.WAL_BYTES.id(),
          EtcdMetric.PEER_SENT_BYTES.id(),
          EtcdMetric.COMMITTED.id());

  private final String label;

  MemberCost(String label) {
    this.label = label;
  }

  /** The name in files and on the command line. */
  public String label() {
    return label;
  }

  /** Whether this is a peak, which depends on how much the members have stored. */
  public boolean memory() {
    return this == HEAP || this == RESIDENT;
  }

  /** The cost in one run; NaN if it is unknown or does not apply. */
  public double of(RunResult run) {
    List<MemberMetrics> members = run.observations().map(Observations::members).orElse(List.of());
    boolean complete =
        !members.isEmpty()
            && members.stream().allMatch(one -> one.scrapes() > 1 && !one.restarted());
    if (!complete || !run.keyPrefix().isEmpty()) {
      return Double.NaN;
    }
    double value =
        switch (this) {
          case CPU -> cpuSeconds(members) * Units.NS_PER_S / requests(run);
          case HEAP, RESIDENT -> peak(members).map(MetricReading.Gauge::max).orElse(Double.NaN);
          case DISK_BYTES -> perWrite(members, MemberMetrics.DISK_WRITTEN);
          case WAL_BYTES -> perWrite(members, EtcdMetric.WAL_BYTES.id());
          case PEER_BYTES -> perWrite(members, EtcdMetric.PEER_SENT_BYTES.id());
        };
    return value > 0 && Double.isFinite(value) ? value : Double.NaN;
  }

  /** The readings of the member with the highest peak; empty for a cost that is not memory. */
  public Optional<MetricReading.Gauge> peak(List<MemberMetrics> members) {
    String key = this == HEAP ? EtcdMetric.GO_OBTAINED_BYTES.id() : EtcdMetric.RESIDENT_BYTES.id();
    return members.stream()
        .filter(member -> memory())
        .flatMap(member -> member.gauge(key).stream())
        .max(Comparator.comparingDouble(MetricReading.Gauge::max));
  }

  private static double cpuSeconds(List<MemberMetrics> members) {
    double exact = total(members, MemberMetrics.CPU_RAN);
    double counted = total(members, EtcdMetric.CPU_SECONDS.id());
    return exact > 0 ? exact : counted >= MIN_CPU_SECONDS ? counted : Double.NaN;
  }

  /** Members also serve the requests that start and drain an iteration. */
  private static double requests(RunResult run) {
    return run.observations()
        .flatMap(Observations::sent)
        .orElseGet(() -> run.measured().stream().mapToLong(IterationResult::requests).sum());
  }

  private static double perWrite(List<MemberMetrics> members, String name) {
    double writes = total(members, EtcdMetric.COMMITTED.id()) / members.size();
    return writes >= MIN_WRITES ? total(members, name) / writes : Double.NaN;
  }

  /** Sums a counter over all members and labels; NaN if a member does not have it. */
  private static double total(List<MemberMetrics> members, String name) {
    return members.stream().mapToDouble(member -> total(member, name)).sum();
  }

  private static double total(MemberMetrics member, String name) {
    String labeled = name + "{";
    double total = Double.NaN;
    // a loop, because this visits every metric of every run several times
    for (String key : member.metrics().keySet()) {
      if ((key.equals(name) || key.startsWith(labeled))
          && member.metrics().get(key) instanceof MetricReading.Counter counter) {
        total = Double.isNaN(total) ? counter.increase() : total + counter.increase();
      }
    }
    return total;
  }
}
