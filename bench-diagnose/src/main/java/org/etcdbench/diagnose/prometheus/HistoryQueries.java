package org.etcdbench.diagnose.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Median;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.History;
import org.etcdbench.diagnose.rules.KnownBugs;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.rules.Windows;

/** Reads the history of one cluster, with a few queries to identify it and one for each signal. */
public final class HistoryQueries {
  /** More would add load to the server, for little gain. */
  private static final int CONCURRENT_QUERIES = 3;

  /** The samples of this long show the scrape interval, if that is at most half of it. */
  private static final Duration SAMPLED = Duration.ofMinutes(30);

  private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);

  private final Prometheus server;
  private final TimeGrid grid;
  private final Conclusions found;

  /** A query whose failure costs only its own check. */
  private interface Query<T> {
    T run() throws IOException, InterruptedException;
  }

  /** Prepares to read the period that ends at {@code until}, and to report what is missing. */
  public HistoryQueries(Prometheus server, Duration since, Instant until, Conclusions found) {
    this.server = server;
    this.grid = TimeGrid.of(since, until);
    this.found = found;
  }

  /** Returns the history, and adds the members' known bugs. */
  public History read(LabelSelector asked)
      throws IOException, InterruptedException, EvidenceException {
    LabelSelector cluster = new ClusterChoice(server, grid).find(asked);
    Duration interval =
        attempt("the scrape interval", () -> scrapeInterval(cluster)).orElse(DEFAULT_INTERVAL);
    Windows windows = Windows.of(grid.step(), interval);
    MemberNames names =
        new MemberNames(
            attempt("whether each name stands for one member", () -> targets(cluster, windows))
                .orElse(List.of()),
            windows.lagPoints());
    SignalQueries queries = new SignalQueries(cluster, names.labels(), grid, windows);
    Map<Signal, Map<String, double[]>> series = signals(queries, names);
    History history = new History(grid.at(0), windows, grid.points(), series);
    if (history.of(Signal.LEADER_CHANGES).isEmpty() && !history.of(Signal.IS_LEADER).isEmpty()) {
      attempt("the changes of the leader", () -> range(queries.electionsWon(interval), names))
          .ifPresent(won -> series.put(Signal.ELECTIONS_WON, won));
    }
    // a job that is not named after etcd may have other targets
    if (cluster.matchers().stream()
        .noneMatch(one -> one.startsWith("job=") && one.contains("etcd"))) {
      history.of(Signal.UP).keySet().retainAll(history.of(Signal.HAS_LEADER).keySet());
    }
    ClusterChoice.requireOneLeader(history, asked, names);
    checkLastState(history, cluster, names);
    return history;
  }

  private <T> Optional<T> attempt(String what, Query<T> query)
      throws IOException, InterruptedException {
    try {
      return Optional.of(query.run());
    } catch (Prometheus.QueryException e) {
      found.missing(
          what, "Its query failed: " + e.getMessage() + ". If it is too large, shorten --since.");
      return Optional.empty();
    }
  }

  /** The members' usual interval, at the end of the period or of their data. */
  private Duration scrapeInterval(LabelSelector cluster) throws IOException, InterruptedException {
    String series = cluster.of(EtcdMetric.HAS_LEADER.id());
    String window = "[" + SAMPLED.toSeconds() + "s]";
    Optional<Duration> atEnd = interval(server.at(grid.until(), series + window));
    if (atEnd.isPresent()) {
      return atEnd.get();
    }
    String several =
        "max(count_over_time(" + series + window + grid.offset(Duration.ZERO) + ")) > 1";
    IntSummaryStatistics span =
        History.span(server.range(grid, several).valueStream().map(grid::values).toList());
    return span.getCount() == 0
        ? DEFAULT_INTERVAL
        : interval(server.at(grid.at(span.getMax()), series + window)).orElse(DEFAULT_INTERVAL);
  }

  private static Optional<Duration> interval(JsonNode samples) {
    List<Duration> medians = new ArrayList<>();
    for (JsonNode series : samples) {
      JsonNode values = series.path("values");
      double[] gapsSec =
          IntStream.range(1, values.size())
              .mapToDouble(
                  i ->
                      values.at("/" + i + "/0").asDouble()
                          - values.at("/" + (i - 1) + "/0").asDouble())
              .toArray();
      if (gapsSec.length > 0) {
        medians.add(Duration.ofSeconds(Math.max(1, Math.round(Median.lower(gapsSec)))));
      }
    }
    // a member that was often down has long gaps, so the others decide
    return medians.isEmpty() ? Optional.empty() : Optional.of(Median.lower(medians));
  }

  /** A reduced set of metrics may lack the IDs. */
  private List<MemberNames.Target> targets(LabelSelector cluster, Windows windows)
      throws IOException, InterruptedException {
    JsonNode reply =
        server.range(
            grid, SignalQueries.targets(cluster, EtcdMetric.SERVER_ID.id(), grid, windows));
    if (reply.isEmpty()) {
      reply =
          server.range(
              grid, SignalQueries.targets(cluster, EtcdMetric.HAS_LEADER.id(), grid, windows));
    }
    return reply
        .valueStream()
        .map(series -> new MemberNames.Target(labels(series), grid.values(series)))
        .filter(target -> target.span().getCount() > 0)
        .toList();
  }

  private static Map<String, String> labels(JsonNode series) {
    Map<String, String> labels = new HashMap<>();
    series.path("metric").forEachEntry((name, value) -> labels.put(name, value.asText()));
    return labels;
  }

  private Map<Signal, Map<String, double[]>> signals(SignalQueries queries, MemberNames names)
      throws IOException, InterruptedException {
    ExecutorService pool =
        Executors.newFixedThreadPool(
            CONCURRENT_QUERIES,
            new ThreadFactoryBuilder().setDaemon(true).setNameFormat("prometheus-%d").build());
    try {
      Map<Signal, Future<Map<String, double[]>>> replies = new EnumMap<>(Signal.class);
      Signal.timeSeries()
          .forEach(
              signal -> replies.put(signal, pool.submit(() -> range(queries.of(signal), names))));
      Map<Signal, Map<String, double[]>> series = new EnumMap<>(Signal.class);
      for (Map.Entry<Signal, Future<Map<String, double[]>>> reply : replies.entrySet()) {
        attempt("the signal " + reply.getKey().code(), () -> await(reply.getValue()))
            .ifPresent(values -> series.put(reply.getKey(), values));
      }
      return series;
    } finally {
      pool.shutdownNow();
    }
  }

  private static <T> T await(Future<T> reply) throws IOException, InterruptedException {
    try {
      return reply.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new IllegalStateException(e);
    }
  }

  /** A member may have had several names, and a name several IDs in turn. */
  private Map<String, double[]> range(String query, MemberNames names)
      throws IOException, InterruptedException {
    Map<String, double[]> members = new TreeMap<>();
    for (JsonNode series : server.range(grid, query)) {
      members.merge(names.of(labels(series)), grid.values(series), HistoryQueries::highest);
    }
    return members;
  }

  private static double[] highest(double[] one, double[] other) {
    return IntStream.range(0, one.length)
        .mapToDouble(i -> Double.isNaN(one[i]) || other[i] > one[i] ? other[i] : one[i])
        .toArray();
  }

  /** Asks for the versions and for absent metrics, at the last time at which a member was up. */
  private void checkLastState(History history, LabelSelector cluster, MemberNames names)
      throws IOException, InterruptedException {
    IntSummaryStatistics span = History.span(history.of(Signal.DB_BYTES).values());
    Instant time = span.getCount() == 0 ? grid.until() : grid.at(span.getMax());
    Duration scrape = history.windows().scrape();
    String versions =
        "count by (%s, server_version) (%s)"
            .formatted(
                names.labels(),
                SignalQueries.latest(cluster.of(EtcdMetric.SERVER_VERSION.id()), scrape, ""));
    attempt("known bugs", () -> server.at(time, versions)).stream()
        .flatMap(JsonNode::valueStream)
        .map(HistoryQueries::labels)
        .forEach(
            member ->
                KnownBugs.of(
                        Source.PROMETHEUS,
                        names.of(member),
                        member.getOrDefault("server_version", ""))
                    .ifPresent(found::add));
    attempt("which metrics are absent", () -> server.at(time, AbsentMetrics.query(cluster, scrape)))
        .map(reply -> Set.copyOf(reply.findValuesAsText("__name__")))
        .ifPresent(present -> AbsentMetrics.report(present, found));
  }
}
