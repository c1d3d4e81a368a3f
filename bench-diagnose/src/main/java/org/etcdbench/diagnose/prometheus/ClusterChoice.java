package org.etcdbench.diagnose.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.History;
import org.etcdbench.diagnose.rules.Signal;

/** Makes sure that the queries select exactly one cluster. */
record ClusterChoice(Prometheus server, TimeGrid grid) {
  private static final int MAX_MEMBERS = 50;

  /** The labels that tell clusters apart in common setups. Other labels may differ by member. */
  private static final List<String> CLUSTER_LABELS =
      List.of("cluster", "cluster_id", "job", "namespace", "prometheus");

  /** Completes the user's selector with the labels of the only cluster that it matches. */
  LabelSelector find(LabelSelector asked)
      throws IOException, InterruptedException, EvidenceException {
    List<JsonNode> clusters;
    try {
      clusters = clusters(asked);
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
              + asked.of(EtcdMetric.HAS_LEADER.id())
              + " in this period; check the selector, and that Prometheus scrapes the members");
    }
    if (clusters.size() > 1) {
      throw new EvidenceException(
          "--prometheus",
          "the server has "
              + clusters.size()
              + " clusters; choose one:"
              + options(
                  clusters.stream()
                      .map(labels -> selecting(LabelSelector.ALL, labels, clusters))
                      .toList()));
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

  private List<JsonNode> clusters(LabelSelector asked) throws IOException, InterruptedException {
    String query =
        "count by (%s) (count_over_time(%s[%ss]))"
            .formatted(
                String.join(",", CLUSTER_LABELS),
                asked.of(EtcdMetric.HAS_LEADER.id()),
                grid.stepSec() * grid.points());
    return server.at(grid.until(), query).valueStream().map(one -> one.path("metric")).toList();
  }

  private static String options(List<LabelSelector> selectors) {
    return selectors.stream()
        .limit(MAX_MEMBERS)
        .map(one -> "\n  --selector " + ShellWords.quoted(one.of("")))
        .sorted()
        .collect(Collectors.joining());
  }

  /** Refuses clusters that none of the usual labels told apart. */
  static void requireOneLeader(History history, LabelSelector asked, MemberNames names)
      throws EvidenceException {
    Map<String, double[]> members = history.of(Signal.IS_LEADER);
    long[] counts =
        IntStream.range(0, history.points())
            .mapToLong(
                point -> members.values().stream().filter(values -> values[point] == 1).count())
            .filter(count -> count > 0)
            .toArray();
    long leaders = counts.length == 0 ? 0 : Median.upper(counts);
    if (members.size() <= MAX_MEMBERS && leaders <= 1) {
      return;
    }
    String choice =
        names
            .clusterSelectors(asked, leaders)
            .map(selectors -> ":" + options(selectors))
            .orElseGet(
                () ->
                    " with --selector '"
                        + names.labels().replaceFirst(",.*", "")
                        + "=~\"A|B|C\"' from: "
                        + members.keySet().stream()
                            .limit(MAX_MEMBERS)
                            .collect(Collectors.joining(", ")));
    throw new EvidenceException(
        "--prometheus",
        "these instances have several leaders, so they are several clusters; choose one" + choice);
  }
}
