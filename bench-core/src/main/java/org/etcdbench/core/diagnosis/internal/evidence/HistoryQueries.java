package org.etcdbench.core.diagnosis.internal.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.math.LongMath;
import com.google.common.primitives.Doubles;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.diagnosis.internal.Conclusions;
import org.etcdbench.core.diagnosis.internal.History;
import org.etcdbench.core.diagnosis.internal.KnownBugs;
import org.etcdbench.core.diagnosis.internal.Signal;
import org.etcdbench.core.diagnosis.internal.Source;

/** Reads the history of one cluster, with three queries to identify it and one for each signal. */
final class HistoryQueries {
  /** Five minutes for a week. Prometheus refuses more than 11,000 points. */
  private static final int MAX_POINTS = 2016;

  private static final long MIN_STEP_SEC = 15;

  /** More would add load to the server, for little gain. */
  private static final int CONCURRENT_QUERIES = 3;

  private static final int MAX_MEMBERS = 50;
  private static final String HAS_LEADER = SignalQueries.HAS_LEADER;
  private static final String INSTANCE = "instance";
  private static final String POD = "pod";
  private static final String ID = "server_id";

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

  /** Returns the history, and adds the members' known bugs and the queries that failed. */
  History read(LabelSelector asked, Conclusions found)
      throws IOException, InterruptedException, EvidenceException {
    LabelSelector cluster = findCluster(asked);
    List<JsonNode> members =
        labels(List.of(INSTANCE, POD, ID), everSeen(cluster.of("etcd_server_id")));
    String memberLabel = memberLabel(members);
    for (JsonNode member :
        labels(List.of(memberLabel, "server_version"), cluster.of("etcd_server_version"))) {
      KnownBugs.of(
              Source.PROMETHEUS,
              member.path(memberLabel).asText(),
              member.path("server_version").asText())
          .ifPresent(found::add);
    }
    Map<String, String> names = new HashMap<>();
    members.forEach(one -> names.put(one.path(ID).asText(), one.path(memberLabel).asText()));
    Function<JsonNode, String> nameOf =
        labels ->
            labels.has(SignalQueries.PEER)
                ? names.getOrDefault(
                    labels.path(SignalQueries.PEER).asText(),
                    "member " + labels.path(SignalQueries.PEER).asText())
                : labels.path(memberLabel).asText("(no " + memberLabel + ")");
    Duration step = Duration.ofSeconds(stepSec);
    History history =
        new History(
            start,
            step,
            points,
            signals(new SignalQueries(cluster, memberLabel, step), nameOf, found));
    // a job that is not named after etcd may have other targets
    if (cluster.matchers().stream()
        .noneMatch(one -> one.startsWith("job=") && one.contains("etcd"))) {
      history.of(Signal.UP).keySet().retainAll(history.of(Signal.HAS_LEADER).keySet());
    }
    requireOneLeader(history, memberLabel);
    return history;
  }

  private String everSeen(String series) {
    return "count_over_time(" + series + "[" + stepSec * points + "s])";
  }

  /** The distinct values of these labels, at the end of the period. */
  private List<JsonNode> labels(List<String> names, String series)
      throws IOException, InterruptedException {
    String query = "count by (" + String.join(",", names) + ") (" + series + ")";
    return server
        .ask("query", Map.of("query", query, "time", until.toString()))
        .valueStream()
        .map(one -> one.path("metric"))
        .toList();
  }

  /**
   * Chooses the label whose values match the members best. A pod of a StatefulSet gets a new
   * address at each restart, whereas the pod of a proxy may change, or serve several members.
   */
  static String memberLabel(List<JsonNode> members) {
    ToLongFunction<String> count =
        label -> members.stream().map(one -> one.path(label)).distinct().count();
    long ids = count.applyAsLong(ID);
    long pods = count.applyAsLong(POD);
    return members.stream().allMatch(one -> one.has(POD))
            && 2 * pods > ids
            && Math.abs(pods - ids) <= Math.abs(count.applyAsLong(INSTANCE) - ids)
        ? POD
        : INSTANCE;
  }

  private Map<Signal, Map<String, double[]>> signals(
      SignalQueries queries, Function<JsonNode, String> nameOf, Conclusions found)
      throws IOException, InterruptedException {
    ExecutorService pool =
        Executors.newFixedThreadPool(
            CONCURRENT_QUERIES,
            new ThreadFactoryBuilder().setDaemon(true).setNameFormat("prometheus-%d").build());
    try {
      Map<Signal, Future<Map<String, double[]>>> replies = new EnumMap<>(Signal.class);
      Signal.timeSeries()
          .forEach(
              signal -> replies.put(signal, pool.submit(() -> range(queries.of(signal), nameOf))));
      Map<Signal, Map<String, double[]>> series = new EnumMap<>(Signal.class);
      for (Map.Entry<Signal, Future<Map<String, double[]>>> reply : replies.entrySet()) {
        try {
          series.put(reply.getKey(), reply.getValue().get());
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof IOException failure)) {
            throw new IllegalStateException(e);
          }
          if (!(failure instanceof Prometheus.QueryException refusal)) {
            throw failure;
          }
          found.missing(
              "the signal " + reply.getKey().code(),
              "Its query failed: "
                  + refusal.getMessage()
                  + ". If it is too large, shorten --since.");
        }
      }
      return series;
    } finally {
      pool.shutdownNow();
    }
  }

  private LabelSelector findCluster(LabelSelector asked)
      throws IOException, InterruptedException, EvidenceException {
    List<JsonNode> clusters;
    try {
      clusters = labels(CLUSTER_LABELS, everSeen(asked.of(HAS_LEADER)));
    } catch (Prometheus.QueryException e) {
      if (e.isInvalid() && !asked.matchers().isEmpty()) {
        throw new EvidenceException("--selector", "Prometheus refuses it: " + e.getMessage());
      }
      throw new IOException(
          "the query failed: " + e.getMessage() + "; if it is too large, shorten --since", e);
    }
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

  private static void requireOneLeader(History history, String memberLabel)
      throws EvidenceException {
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
          "these instances have several leaders, so they are several clusters; choose one with --selector '"
              + memberLabel
              + "=~\"A|B|C\"' from: "
              + members.keySet().stream().limit(MAX_MEMBERS).collect(Collectors.joining(", ")));
    }
  }

  private Map<String, double[]> range(String query, Function<JsonNode, String> nameOf)
      throws IOException, InterruptedException {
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
      // a replaced member has two IDs under one name
      double[] values =
          members.computeIfAbsent(nameOf.apply(series.path("metric")), first -> unknown());
      for (JsonNode sample : series.path("values")) {
        long point = Math.round((sample.path(0).asDouble() - start.getEpochSecond()) / stepSec);
        Double value = Doubles.tryParse(sample.path(1).asText());
        if (point >= 0 && point < points && value != null) {
          double other = values[(int) point];
          values[(int) point] = other > value ? other : value;
        }
      }
    }
    return members;
  }

  private double[] unknown() {
    double[] values = new double[points];
    Arrays.fill(values, Double.NaN);
    return values;
  }
}
