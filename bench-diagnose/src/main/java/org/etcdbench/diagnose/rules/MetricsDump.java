package org.etcdbench.diagnose.rules;

import com.google.common.primitives.Doubles;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.core.verdict.cause.WatcherDelays;
import org.etcdbench.diagnose.fault.DefaultIds;
import org.etcdbench.diagnose.fault.QuotaUse;

/**
 * One member's metrics at one time, or their increase between two times.
 *
 * @param source names the member if nothing else does
 */
public record MetricsDump(String source, Map<Series, Double> values)
    implements WatcherDelays.Counts {
  /** Names the period of a single dump, to complete a sentence about its member. */
  static final String SINCE_START = "since its start";

  /** Just above the resolution of {@link #uptime}. */
  private static final Duration RECENT = Duration.ofMinutes(3);

  /** A metric with its labels. */
  public record Series(String name, Map<String, String> labels) {}

  private Stream<Map.Entry<Series, Double>> named(String name) {
    return values.entrySet().stream().filter(one -> one.getKey().name().equals(name));
  }

  /** The sum of a metric's series; empty if it has none. */
  OptionalDouble sum(EtcdMetric metric) {
    return sum(metric.id());
  }

  OptionalDouble sum(String name) {
    return sum(name, labels -> true);
  }

  OptionalDouble sum(String name, Predicate<Map<String, String>> selected) {
    return named(name)
        .filter(one -> selected.test(one.getKey().labels()))
        .mapToDouble(Map.Entry::getValue)
        .reduce(Double::sum);
  }

  Optional<String> label(EtcdMetric metric, String label) {
    return named(metric.id())
        .flatMap(one -> Stream.ofNullable(one.getKey().labels().get(label)))
        .findFirst();
  }

  public Optional<Long> quotaBytes() {
    return Optional.ofNullable(QuotaUse.quota((long) sum(EtcdMetric.QUOTA_BYTES).orElse(0)));
  }

  public OptionalDouble dbBytes() {
    return sum(EtcdMetric.DB_BYTES);
  }

  public Optional<Long> commitIndex() {
    return Optional.ofNullable(MemberState.ifSet((long) sum(EtcdMetric.COMMITTED).orElse(0)));
  }

  public boolean hasLeader() {
    return sum(EtcdMetric.HAS_LEADER).orElse(0) > 0;
  }

  boolean isLeader() {
    return sum(EtcdMetric.IS_LEADER).orElse(0) > 0;
  }

  boolean isLearner() {
    return sum(EtcdMetric.IS_LEARNER).orElse(0) > 0;
  }

  /** Whether the member states that it has no leader. */
  public boolean lacksLeader() {
    return sum(EtcdMetric.HAS_LEADER).orElse(1) == 0;
  }

  /** Whether the member is connected to each peer, by ID. A removed peer stays as unconnected. */
  public Map<String, Boolean> activePeers() {
    Map<String, Boolean> peers = new TreeMap<>();
    named(EtcdMetric.ACTIVE_PEERS.id())
        .forEach(
            one -> peers.put(one.getKey().labels().getOrDefault("Remote", ""), one.getValue() > 0));
    return peers;
  }

  /**
   * The IDs of the peers from which the member received messages between its last two dumps. Empty
   * unless these are known to be close in time, because a peer may have stopped since the first.
   */
  public static Set<String> recentSenders(List<MetricsDump> ofOneMember) {
    List<MetricsDump> dumps = ofOneMember.stream().sorted(byAge()).toList();
    if (dumps.size() < 2) {
      return Set.of();
    }
    MetricsDump earlier = dumps.get(dumps.size() - 2);
    MetricsDump last = dumps.get(dumps.size() - 1);
    Optional<Duration> gap = last.uptime().flatMap(end -> earlier.uptime().map(end::minus));
    if (gap.isEmpty() || gap.get().compareTo(RECENT) > 0) {
      return Set.of();
    }
    return last.since(earlier).stream()
        .flatMap(increase -> increase.named(EtcdMetric.PEER_RECEIVED_BYTES.id()))
        .filter(one -> one.getValue() > 0 && earlier.values.containsKey(one.getKey()))
        .map(one -> one.getKey().labels().getOrDefault("From", ""))
        .collect(Collectors.toSet());
  }

  public Optional<String> version() {
    return label(EtcdMetric.SERVER_VERSION, "server_version");
  }

  public Optional<String> memberId() {
    return label(EtcdMetric.SERVER_ID, "server_id");
  }

  /** Whether it has etcd's default ID and no peer, and so is a cluster of its own. */
  boolean isAlone() {
    return memberId().filter(DefaultIds::include).isPresent() && activePeers().isEmpty();
  }

  /** A value that is equal for all dumps of one member, or of one process with a default ID. */
  public String identity() {
    return memberId()
        .filter(id -> !DefaultIds.include(id))
        .or(() -> sum(EtcdMetric.START_TIME).stream().mapToObj(Double::toString).findFirst())
        .orElse(source);
  }

  /** The dumps of each member, the oldest first. */
  static List<List<MetricsDump>> byMember(List<MetricsDump> dumps) {
    return dumps.stream()
        .collect(
            Collectors.groupingBy(MetricsDump::identity, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(same -> same.stream().sorted(byAge()).toList())
        .toList();
  }

  /** Orders the dumps of one member: by its start, and then by counters that only grow. */
  private static Comparator<MetricsDump> byAge() {
    return Comparator.comparingDouble(
            (MetricsDump dump) -> dump.sum(EtcdMetric.START_TIME).orElse(0))
        .thenComparingDouble(dump -> dump.sum(EtcdMetric.CPU_SECONDS).orElse(0))
        .thenComparingDouble(dump -> dump.sum(EtcdMetric.WAL_SYNC + "_bucket").orElse(0));
  }

  /** The increase since an earlier dump; empty if the member restarted in between. */
  Optional<MetricsDump> since(MetricsDump earlier) {
    if (!sum(EtcdMetric.START_TIME).equals(earlier.sum(EtcdMetric.START_TIME))) {
      return Optional.empty();
    }
    Map<Series, Double> increases = new HashMap<>();
    values.forEach(
        (series, value) ->
            increases.put(series, Math.max(0, value - earlier.values.getOrDefault(series, 0.0))));
    return Optional.of(new MetricsDump(source, increases));
  }

  /** Adapts the name of a period to a sentence about this many members. */
  static String periodOf(int members, String period) {
    return members > 1 && period.equals(SINCE_START) ? "since their start" : period;
  }

  /** Names the period between two dumps, to complete a sentence. */
  static String between(Optional<Duration> interval) {
    return interval.map(time -> "within " + time.toSeconds() + " s").orElse("between the dumps");
  }

  /** The mean of a histogram; empty without observations. */
  OptionalDouble meanMs(LatencyMetric metric) {
    double count = observations(metric.metric());
    OptionalDouble seconds = sum(metric.metric() + "_sum");
    return count > 0 && seconds.isPresent()
        ? OptionalDouble.of(Units.MS_PER_S * seconds.getAsDouble() / count)
        : OptionalDouble.empty();
  }

  /** The p99 of the slowest series of a histogram; empty if none has enough observations. */
  Optional<LatencyMetric.Range> p99(LatencyMetric metric) {
    return p99(metric, labels -> metric != LatencyMetric.REQUEST || ofClients(labels));
  }

  Optional<LatencyMetric.Range> p99(LatencyMetric metric, Predicate<Map<String, String>> selected) {
    Map<Map<String, String>, NavigableMap<Double, Double>> histograms = new HashMap<>();
    named(metric.metric() + "_bucket")
        .filter(one -> selected.test(one.getKey().labels()))
        .forEach(
            one -> {
              Map<String, String> labels = new HashMap<>(one.getKey().labels());
              Double bound =
                  Doubles.tryParse(String.valueOf(labels.remove("le")).replace("+Inf", "Infinity"));
              if (bound != null) {
                histograms
                    .computeIfAbsent(labels, first -> new TreeMap<>())
                    .put(bound, one.getValue());
              }
            });
    return histograms.values().stream()
        .flatMap(buckets -> p99Of(buckets).stream())
        .max(Comparator.comparingDouble(LatencyMetric.Range::toMs));
  }

  @Override
  public double increase(EtcdMetric counter) {
    return sum(counter).orElse(0);
  }

  @Override
  public double observations(EtcdMetric histogram) {
    return sum(histogram + "_count").orElse(0);
  }

  @Override
  public OptionalDouble above(EtcdMetric histogram, double boundSeconds) {
    OptionalDouble all = sum(histogram + "_count");
    OptionalDouble below =
        sum(
            histogram + "_bucket",
            labels ->
                Objects.equals(Doubles.tryParse(labels.getOrDefault("le", "")), boundSeconds));
    return all.isPresent() && below.isPresent()
        ? OptionalDouble.of(Math.max(0, all.getAsDouble() - below.getAsDouble()))
        : OptionalDouble.empty();
  }

  static boolean ofClients(Map<String, String> labels) {
    return LatencyMetric.CLIENT_METHODS.contains(labels.getOrDefault("grpc_method", ""));
  }

  private static Optional<LatencyMetric.Range> p99Of(NavigableMap<Double, Double> buckets) {
    // without the last bucket, as in a dump that is cut short, the total is unknown
    double count = buckets.getOrDefault(Double.POSITIVE_INFINITY, 0.0);
    double fromSec = 0;
    for (Map.Entry<Double, Double> bucket : buckets.entrySet()) {
      if (count >= LatencyMetric.MIN_SAMPLES && bucket.getValue() >= 0.99 * count) {
        return Optional.of(
            new LatencyMetric.Range(fromSec * Units.MS_PER_S, bucket.getKey() * Units.MS_PER_S));
      }
      fromSec = bucket.getKey();
    }
    return Optional.empty();
  }

  /** The time since the start, up to the last garbage collection, which Go runs every 2 minutes. */
  Optional<Duration> uptime() {
    double sec =
        sum(EtcdMetric.LAST_GC_TIME).orElse(Double.NaN)
            - sum(EtcdMetric.START_TIME).orElse(Double.NaN);
    return sec > 0 && sec < Integer.MAX_VALUE
        ? Optional.of(Duration.ofSeconds(Math.round(sec)))
        : Optional.empty();
  }
}
