package org.etcdbench.core.internal.evidence;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.operate.Operator;
import org.etcdbench.core.internal.diagnosis.Conclusions;
import org.etcdbench.core.internal.diagnosis.MemberState;
import org.etcdbench.core.internal.diagnosis.MetricsDump;
import org.etcdbench.core.internal.diagnosis.StatusRules;
import org.etcdbench.core.observe.metrics.internal.PageClient;
import org.etcdbench.core.observe.metrics.internal.ServerIds;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.time.Time;

/**
 * Gets from running members what etcdctl and curl would print.
 *
 * @param metricsUrls the members' pages in any order; empty for those at their client URLs
 */
record LiveCluster(Operator operator, Access access, List<URI> metricsUrls, Time time) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Adds the status to the rules, and returns up to two dumps of each member's metrics. */
  List<MetricsDump> read(Duration interval, StatusRules rules, Conclusions found)
      throws InterruptedException {
    Map<String, String> names = new HashMap<>();
    try {
      for (MemberEntry entry : operator.members()) {
        rules.add(entry);
        names.put(entry.id(), entry.name());
        entry.clientUrls().forEach(url -> names.put(url, entry.name()));
      }
    } catch (ClusterException e) {
      found.missing("the member list", String.valueOf(e.getMessage()));
    }
    List<MemberStatus> statuses =
        operator.statuses().stream()
            .map(
                one ->
                    one.named(
                        names.getOrDefault(
                            one.answered() ? one.id() : one.endpoint(), one.endpoint())))
            .toList();
    checkHealth(statuses, rules, found);
    List<MemberStatus> responding = statuses.stream().filter(MemberStatus::answered).toList();
    PageClient client = new PageClient(time, TIMEOUT, access.tls().sslContext());
    long secondNs = time.nanoTime() + interval.toNanos();
    List<MetricsDump> dumps = new ArrayList<>(scrape(client, responding, found));
    for (MemberStatus status : responding) {
      // before 3.6, only the metrics state the quota
      OptionalLong quota =
          dumps.stream()
              .filter(dump -> dump.source().equals(status.name()))
              .flatMap(dump -> dump.quotaBytes().stream())
              .mapToLong(Long::longValue)
              .findFirst();
      rules.add(MemberState.of(quota.isPresent() ? status.withQuota(quota.getAsLong()) : status));
    }
    if (!dumps.isEmpty()) {
      time.sleepUntil(secondNs);
      dumps.addAll(scrape(client, responding, found));
    }
    return dumps;
  }

  private void checkHealth(List<MemberStatus> statuses, StatusRules rules, Conclusions found)
      throws InterruptedException {
    List<MemberHealth> health = operator.health();
    for (int i = 0; i < statuses.size(); i++) {
      MemberStatus status = statuses.get(i);
      rules.health(
          status.name(),
          status.answered() ? health.get(i).error() : String.join(", ", status.errors()));
    }
    // listing the alarms needs a quorum, and the status includes them since 3.4
    if (statuses.stream().anyMatch(one -> one.leader() && one.raftAppliedIndex() == 0)) {
      try {
        rules.alarms().add(operator.alarms());
      } catch (ClusterException e) {
        found.missing("the alarms", String.valueOf(e.getMessage()));
      }
    }
  }

  private List<MetricsDump> scrape(PageClient client, List<MemberStatus> members, Conclusions found)
      throws InterruptedException {
    List<URI> urls =
        metricsUrls.isEmpty()
            ? members.stream().map(one -> URI.create(one.endpoint()).resolve("/metrics")).toList()
            : metricsUrls;
    List<CompletableFuture<PageClient.Response>> pages = urls.stream().map(client::fetch).toList();
    Map<String, String> unread = new LinkedHashMap<>();
    members.forEach(one -> unread.put(one.id(), one.name()));
    List<MetricsDump> dumps = new ArrayList<>();
    String reason = "";
    for (CompletableFuture<PageClient.Response> response : pages) {
      try {
        String page = response.get().text();
        List<String> ids = ServerIds.in(page);
        String name = ids.size() == 1 ? unread.remove(ids.get(0)) : null;
        if (name != null) {
          dumps.addAll(MetricsText.read(name, page));
        }
      } catch (ExecutionException | IOException | EvidenceException e) {
        reason = " (" + Throwables.getRootCause(e) + ")";
      }
    }
    if (!unread.isEmpty()) {
      found.missing(
          "the metrics of " + SlowMembers.list(unread.values()) + reason,
          "Give their --listen-metrics-urls with --metrics-urls, or pass a dump of each.");
    }
    return dumps;
  }
}
