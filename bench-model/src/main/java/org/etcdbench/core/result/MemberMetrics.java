package org.etcdbench.core.result;

import static org.etcdbench.core.util.Units.NS_PER_S;
import static org.etcdbench.core.util.Units.PERCENT;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One member's metrics over the measured part of a run. Counters and histograms are differences
 * between the first and last successful scrapes. Gauges summarize all scrapes.
 *
 * <p>A key is the metric name, followed by any labels needed to distinguish its series: {@code
 * name{label=value,other=value}}. Labels are sorted by name and values are unquoted.
 *
 * <p>Metrics that the member does not export are absent. A counter that appears after the first
 * scrape starts from zero. gRPC counters are included only if they increased, because members
 * export every combination of method and code.
 *
 * @param from time of the first successful scrape; null if none
 * @param to time of the last successful scrape, measured from {@code from} with the monotonic
 *     clock; null if none
 * @param scrapes number of successful scrapes
 * @param failure the last scrape error; null if none
 * @param restarted whether the member restarted, in which case counters are too low
 * @param metrics the readings, sorted by key
 */
public record MemberMetrics(
    String member,
    String url,
    @Nullable Instant from,
    @Nullable Instant to,
    int scrapes,
    int failedScrapes,
    @Nullable String failure,
    boolean restarted,
    Map<String, MetricReading> metrics) {

  /** Gauge of a managed member's cgroup CPU limit, read from the kernel; absent if unlimited. */
  public static final String CPU_LIMIT = "cgroup_cpu_limit";

  /** Gauge of the percentage of periods in which a managed member was throttled, if any. */
  public static final String CPU_THROTTLED = "cgroup_cpu_throttled_pct";

  /**
   * Gauge of the percentage of time that a managed member's threads were runnable but not running,
   * summed over threads and excluding throttled time. See also {@link #waitedForOthersPct()}.
   */
  public static final String CPU_WAITED = "scheduler_cpu_waited_pct";

  /**
   * Gauge of the use of a pinned member's cores by processes that are not part of the benchmark, in
   * percent of all their threads.
   */
  public static final String OTHERS_ON_CORES = "scheduler_others_on_cores_pct";

  /** Counter of a local member's CPU time, which the kernel reports more precisely than etcd. */
  public static final String CPU_RAN = "scheduler_cpu_seconds_total";

  /** Counter of the bytes that a local member caused to be written to storage. */
  public static final String DISK_WRITTEN = "process_disk_written_bytes_total";

  public MemberMetrics {
    if (scrapes < 0 || failedScrapes < 0) {
      throw new IllegalArgumentException(
          "scrapes and failedScrapes must be >= 0, got: " + scrapes + ", " + failedScrapes);
    }
    if ((from == null) != (to == null) || (from == null) != (scrapes == 0)) {
      throw new IllegalArgumentException(
          "from and to must be set if and only if scrapes > 0, got: "
              + from
              + ", "
              + to
              + ", "
              + scrapes);
    }
    if (from != null && to != null && to.isBefore(from)) {
      throw new IllegalArgumentException("to must not be before from, got: " + to + ", " + from);
    }
    metrics = Collections.unmodifiableMap(new TreeMap<>(metrics));
  }

  /** Returns a copy with an additional metric. */
  public MemberMetrics with(String key, MetricReading reading) {
    Map<String, MetricReading> more = new TreeMap<>(metrics);
    more.put(key, reading);
    return new MemberMetrics(
        member, url, from, to, scrapes, failedScrapes, failure, restarted, more);
  }

  /** Returns the time between the first and last successful scrapes, or zero. */
  public Duration elapsed() {
    return from == null || to == null ? Duration.ZERO : Duration.between(from, to);
  }

  /** A metric by its key; empty if the member does not have it. */
  public Optional<MetricReading> metric(String key) {
    return Optional.ofNullable(metrics.get(key));
  }

  /** The counter of this key; empty if the member has no such counter. */
  public Optional<MetricReading.Counter> counter(String key) {
    return metric(key)
        .filter(MetricReading.Counter.class::isInstance)
        .map(MetricReading.Counter.class::cast);
  }

  /** The gauge of this key; empty if the member has no such gauge. */
  public Optional<MetricReading.Gauge> gauge(String key) {
    return metric(key)
        .filter(MetricReading.Gauge.class::isInstance)
        .map(MetricReading.Gauge.class::cast);
  }

  /** The histogram of this key; empty if the member has no such histogram. */
  public Optional<MetricReading.Histogram> histogram(String key) {
    return metric(key)
        .filter(MetricReading.Histogram.class::isInstance)
        .map(MetricReading.Histogram.class::cast);
  }

  /** The readings of a metric, one for each combination of labels. */
  public <T extends MetricReading> List<T> series(EtcdMetric metric, Class<T> type) {
    return metrics.entrySet().stream()
        .filter(entry -> metric.hasKey(entry.getKey()) && type.isInstance(entry.getValue()))
        .map(entry -> type.cast(entry.getValue()))
        .toList();
  }

  /** Returns a counter's rate; empty if it is missing, was scraped once, or was reset. */
  public OptionalDouble perSec(String key) {
    double seconds = elapsed().toNanos() / NS_PER_S;
    Optional<MetricReading.Counter> counter = counter(key);
    return seconds == 0 || counter.isEmpty() || restarted
        ? OptionalDouble.empty()
        : OptionalDouble.of(counter.get().increase() / seconds);
  }

  /** Returns the member's CPU utilization in percent of one CPU. */
  public OptionalDouble cpuPct() {
    OptionalDouble perSec = perSec(EtcdMetric.CPU_SECONDS.id());
    return perSec.isEmpty()
        ? OptionalDouble.empty()
        : OptionalDouble.of(PERCENT * perSec.getAsDouble());
  }

  /**
   * Estimates the percentage of time spent waiting for CPUs used by other processes. Assumes that
   * waiting is spread evenly over periods, and excludes throttled periods, in which threads wait
   * even on an idle machine. Empty if the kernel does not report waiting time.
   */
  public OptionalDouble waitedForOthersPct() {
    double unusedPct = PERCENT - gauge(CPU_THROTTLED).map(MetricReading.Gauge::max).orElse(0.0);
    return gauge(CPU_WAITED)
        .map(waited -> OptionalDouble.of(waited.max() * unusedPct / PERCENT))
        .orElse(OptionalDouble.empty());
  }

  /** Returns the peak observed resident memory. */
  public OptionalDouble mostResidentBytes() {
    return gauge(EtcdMetric.RESIDENT_BYTES.id())
        .map(gauge -> OptionalDouble.of(gauge.max()))
        .orElse(OptionalDouble.empty());
  }

  /** Returns whether the member was the leader at every scrape; false without scrapes. */
  public boolean leader() {
    return gauge(EtcdMetric.IS_LEADER.id()).filter(gauge -> gauge.min() > 0).isPresent();
  }
}
