package org.etcdbench.core.result;

import static org.etcdbench.core.internal.Units.NS_PER_S;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one member's metrics said over the measured part of a run. Counters and histograms are
 * differences between the first and the last good scrape, gauges are looked at in all of them.
 *
 * <p>The key of a metric is its name, followed, where one name has several series that matter, by
 * the labels that tell them apart, in the form {@code name{label=value,other=value}}: labels in the
 * order of their names, values as etcd spells them, without quotes. Labels that are the same in all
 * series are left out. A metric that the member does not have, because its version is too old or it
 * never counted anything, has no key. A counter that the member began to have after the first
 * scrape counts from zero, since nothing had been counted until then. Of gRPC's counters only those
 * that grew are here: a member lists each method with each code.
 *
 * @param member the member's name
 * @param url where its metrics were read
 * @param from when the first good scrape was answered; null if there was none
 * @param to when the last good scrape was answered, by the monotonic clock since {@code from}; null
 *     if there was none
 * @param scrapes good scrapes, at least 0
 * @param failedScrapes scrapes that failed, at least 0
 * @param failure what the last failed scrape said; null if none failed
 * @param restarted whether the member's process was another one at the end than at the beginning:
 *     counters then say too little
 * @param metrics by key, in the order of keys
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

  /**
   * The gauge of how many CPUs the control groups of a member of ours let it keep busy; absent
   * where there is no limit. No metric of etcd's: the kernel says it.
   */
  public static final String CPU_LIMIT = "cgroup_cpu_limit";

  /**
   * The gauge of how often, in percent of the scheduler's periods, a member of ours had used up
   * that limit and stood still; absent where it did not.
   */
  public static final String CPU_THROTTLED = "cgroup_cpu_throttled_pct";

  /**
   * The gauge of how long, in percent of the time, threads of a member of ours were ready to run
   * and had no CPU, added up over them, less the time in which its limit made it stand still. For
   * what others took from it, see {@link #waitedForOthersPct()}.
   */
  public static final String CPU_WAITED = "scheduler_cpu_waited_pct";

  private static final String CPU_SECONDS = "process_cpu_seconds_total";
  private static final String RESIDENT_BYTES = "process_resident_memory_bytes";
  private static final String IS_LEADER = "etcd_server_is_leader";
  private static final double PERCENT = 100;

  /** Copies the map and checks that what belongs together is there together. */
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

  /** The same with a further metric. */
  public MemberMetrics with(String key, MetricReading reading) {
    Map<String, MetricReading> more = new TreeMap<>(metrics);
    more.put(key, reading);
    return new MemberMetrics(
        member, url, from, to, scrapes, failedScrapes, failure, restarted, more);
  }

  /** Time between the first and the last good scrape; zero if there are not two. */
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

  /** Increase of a counter per second; empty without the counter, two scrapes, or a restart. */
  public OptionalDouble perSec(String key) {
    double seconds = elapsed().toNanos() / NS_PER_S;
    Optional<MetricReading.Counter> counter = counter(key);
    return seconds == 0 || counter.isEmpty() || restarted
        ? OptionalDouble.empty()
        : OptionalDouble.of(counter.get().increase() / seconds);
  }

  /** CPU time ÷ time of the member's process, in percent: 100 is one CPU kept busy. */
  public OptionalDouble cpuPct() {
    OptionalDouble perSec = perSec(CPU_SECONDS);
    return perSec.isEmpty()
        ? OptionalDouble.empty()
        : OptionalDouble.of(PERCENT * perSec.getAsDouble());
  }

  /**
   * How long it waited for CPUs that others had, in percent of the time. An estimate: the part of
   * its threads' waiting that falls on periods whose share it did not use up, if they waited alike
   * in all. One that used it up had its share, and its threads then wait for the next period, each
   * of them, however idle the machine is. Empty where the kernel did not say.
   */
  public OptionalDouble waitedForOthersPct() {
    double unusedPct = PERCENT - gauge(CPU_THROTTLED).map(MetricReading.Gauge::max).orElse(0.0);
    return gauge(CPU_WAITED)
        .map(waited -> OptionalDouble.of(waited.max() * unusedPct / PERCENT))
        .orElse(OptionalDouble.empty());
  }

  /** The most memory that its process was seen to have resident, in bytes. */
  public OptionalDouble mostResidentBytes() {
    return gauge(RESIDENT_BYTES)
        .map(gauge -> OptionalDouble.of(gauge.max()))
        .orElse(OptionalDouble.empty());
  }

  /** Whether it led at every good scrape, and there was one. */
  public boolean leader() {
    return gauge(IS_LEADER).filter(gauge -> gauge.min() > 0).isPresent();
  }
}
