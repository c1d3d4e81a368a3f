package org.etcdbench.core.internal.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.math.LongMath;
import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.internal.diagnosis.History;
import org.etcdbench.core.internal.diagnosis.LatencyMetric;
import org.etcdbench.core.internal.diagnosis.MetricRules;
import org.etcdbench.core.internal.diagnosis.Signal;

/** Reads the history of one cluster, with one query to find it and one for each signal. */
final class HistoryQueries {
  /** Five minutes for a week. Prometheus refuses more than 11,000 points. */
  private static final int MAX_POINTS = 2016;

  private static final long MIN_STEP_SEC = 15;

  /** A rate needs two samples, which must be in its window at a scrape interval of one minute. */
  private static final long SCRAPE_SEC = 65;

  private static final int MAX_MEMBERS = 50;
  private static final String HAS_LEADER = "etcd_server_has_leader";

  /** The labels that tell clusters apart in common setups. Other labels may differ by member. */
  private static final List<String> CLUSTER_LABELS =
      List.of("cluster", "cluster_id", "job", "namespace", "prometheus");

  private final Prometheus server;
  private final long stepSec;
  private final int points;
  private final Instant start;
  private final Instant until;

  HistoryQueries(Prometheus server, Duration since, Instant until) {
    this.server = server;
    this.stepSec =
        Math.max(MIN_STEP_SEC, LongMath.divide(since.toSeconds(), MAX_POINTS, RoundingMode.UP));
    this.points = (int) (since.toSeconds() / stepSec) + 1;
    this.until = until.truncatedTo(ChronoUnit.SECONDS);
    this.start = this.until.minusSeconds(stepSec * (points - 1));
  }

  History read(LabelSelector asked) throws IOException, InterruptedException, EvidenceException {
    LabelSelector cluster = findCluster(asked);
    Map<Signal, Map<String, double[]>> series = new EnumMap<>(Signal.class);
    for (Signal signal : Signal.timeSeries()) {
      series.put(signal, range(expression(signal, cluster)));
    }
    History history = new History(start, Duration.ofSeconds(stepSec), points, series);
    // a job that is not named after etcd may have other targets
    if (cluster.matchers().stream()
        .noneMatch(one -> one.startsWith("job=") && one.contains("etcd"))) {
      history.of(Signal.UP).keySet().retainAll(history.of(Signal.HAS_LEADER).keySet());
    }
    requireOneLeader(history);
    return history;
  }

  private LabelSelector findCluster(LabelSelector asked)
      throws IOException, InterruptedException, EvidenceException {
    String query =
        "count by (%s) (count_over_time(%s[%ss]))"
            .formatted(String.join(",", CLUSTER_LABELS), asked.of(HAS_LEADER), stepSec * points);
    List<JsonNode> clusters =
        server
            .ask("query", Map.of("query", query, "time", until.toString()))
            .valueStream()
            .map(one -> one.path("metric"))
            .toList();
    if (clusters.isEmpty()) {
      throw new EvidenceException(
          "--prometheus",
          "no series matches "
              + asked.of(HAS_LEADER)
              + " in this period; check the selector, and that Prometheus scrapes the members");
    }
    if (clusters.size() > 1) {
      throw new EvidenceException(
          "--prometheus",
          "the server has "
              + clusters.size()
              + " clusters; choose one:"
              + clusters.stream()
                  .limit(MAX_MEMBERS)
                  .map(
                      labels ->
                          "\n  --selector '"
                              + selecting(LabelSelector.ALL, labels, clusters)
                                  .of("")
                                  .replace("'", "'\\''")
                              + "'")
                  .sorted()
                  .collect(Collectors.joining()));
    }
    return selecting(asked, clusters.get(0), clusters);
  }

  /** A label that only other clusters have must be selected as empty. */
  private static LabelSelector selecting(
      LabelSelector base, JsonNode labels, List<JsonNode> clusters) {
    LabelSelector selector = base;
    for (String label : CLUSTER_LABELS) {
      if (clusters.stream().anyMatch(one -> one.has(label))) {
        selector = selector.and(label, "=", labels.path(label).asText());
      }
    }
    return selector;
  }

  private static void requireOneLeader(History history) throws EvidenceException {
    Map<String, double[]> members = history.of(Signal.IS_LEADER);
    long[] leaders =
        IntStream.range(0, history.points())
            .mapToLong(
                point -> members.values().stream().filter(values -> values[point] == 1).count())
            .filter(count -> count > 0)
            .sorted()
            .toArray();
    if (members.size() > MAX_MEMBERS || (leaders.length > 0 && leaders[leaders.length / 2] > 1)) {
      throw new EvidenceException(
          "--prometheus",
          "these instances have several leaders, so they are several clusters; choose one with --selector 'instance=~\"A|B|C\"' from: "
              + members.keySet().stream().limit(MAX_MEMBERS).collect(Collectors.joining(", ")));
    }
  }

  private String expression(Signal signal, LabelSelector cluster) {
    String window = "[" + (Math.max(stepSec, SCRAPE_SEC) + SCRAPE_SEC) + "s])";
    Function<String, String> rate = metric -> "rate(" + cluster.of(metric) + window;
    Function<String, String> least =
        metric ->
            "min by (instance) (min_over_time("
                + cluster.of(metric)
                + "["
                + Math.max(stepSec, SCRAPE_SEC)
                + "s]))";
    Function<String, String> most = inner -> "max by (instance) (" + inner + ")";
    return switch (signal) {
      case UP -> least.apply("up");
      case HAS_LEADER -> least.apply(HAS_LEADER);
      case IS_LEADER -> most.apply(cluster.of("etcd_server_is_leader"));
      case LEADER_CHANGES -> most.apply(cluster.of("etcd_server_leader_changes_seen_total"));
      case START_TIME ->
          most.apply(
              cluster.of("process_start_time_seconds")
                  + " and on (instance) "
                  + cluster.of(HAS_LEADER));
      case WAL_SYNC_P99_MS -> p99Ms(LatencyMetric.WAL_SYNC, rate);
      case COMMIT_P99_MS -> p99Ms(LatencyMetric.COMMIT, rate);
      case ROUND_TRIP_P99_MS -> p99Ms(LatencyMetric.ROUND_TRIP, rate);
      case WRITES_PER_SEC ->
          most.apply(
              rate.apply("etcd_mvcc_put_total") + " + " + rate.apply("etcd_mvcc_delete_total"));
      case FAILED_PROPOSALS_PER_SEC -> most.apply(rate.apply("etcd_server_proposals_failed_total"));
      case FAILED_REQUEST_SHARE -> {
        // streams end as Unavailable whenever a client disconnects
        LabelSelector unary =
            cluster
                .and("grpc_type", "=", "unary")
                .and("grpc_service", "=~", "etcdserverpb.(KV|Lease)");
        LabelSelector failed =
            unary.and("grpc_code", "=~", String.join("|", MetricRules.FAILURE_CODES));
        LabelSelector ok = unary.and("grpc_code", "=", "OK");
        // selecting the codes avoids reading hundreds of series that are always 0
        String failures =
            "sum by (instance) (rate(" + failed.of("grpc_server_handled_total") + window + ")";
        yield "%1$s / (%1$s + sum by (instance) (rate(%2$s%3$s))"
            .formatted(failures, ok.of("grpc_server_handled_total"), window);
      }
      case FILES_SHARE ->
          most.apply(
              cluster.of("process_open_fds")
                  + " / "
                  + cluster.of("process_max_fds")
                  + " and on (instance) "
                  + cluster.of(HAS_LEADER));
      case DB_BYTES -> most.apply(cluster.of("etcd_mvcc_db_total_size_in_bytes"));
      case IN_USE_BYTES -> most.apply(cluster.of("etcd_mvcc_db_total_size_in_use_in_bytes"));
      case QUOTA_BYTES -> most.apply(cluster.of("etcd_server_quota_backend_bytes"));
      default -> throw new IllegalArgumentException(signal + " is not a time series");
    };
  }

  /** Takes the slowest peer of a round trip. The comparison drops the NaN of an idle period. */
  private static String p99Ms(LatencyMetric metric, Function<String, String> rate) {
    return "1000 * max by (instance) (histogram_quantile(0.99, sum by (instance, le, To) (%s)) >= 0)"
        .formatted(rate.apply(metric.metric() + "_bucket"));
  }

  private Map<String, double[]> range(String query) throws IOException, InterruptedException {
    Map<String, double[]> members = new TreeMap<>();
    for (JsonNode series :
        server.ask(
            "query_range",
            Map.of(
                "query",
                query,
                "start",
                start.toString(),
                "end",
                until.toString(),
                "step",
                Long.toString(stepSec)))) {
      double[] values = new double[points];
      Arrays.fill(values, Double.NaN);
      for (JsonNode sample : series.path("values")) {
        long point = Math.round((sample.path(0).asDouble() - start.getEpochSecond()) / stepSec);
        Double value = Doubles.tryParse(sample.path(1).asText());
        if (point >= 0 && point < points && value != null) {
          values[(int) point] = value;
        }
      }
      members.put(series.at("/metric/instance").asText("(no instance)"), values);
    }
    return members;
  }
}
