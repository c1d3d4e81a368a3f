package org.etcdbench.core.internal.evidence;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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
import org.etcdbench.core.time.Time;

/** Gets from running members what etcdctl and curl would print. */
record LiveCluster(Operator operator, Access access, Time time) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Adds the status to the rules, and returns up to two dumps of each member's metrics. */
  List<MetricsDump> read(Duration interval, StatusRules rules, Conclusions found)
      throws InterruptedException {
    Map<String, String> names = new HashMap<>();
    try {
      for (MemberEntry entry : operator.members()) {
        rules.add(entry);
        names.put(entry.id(), entry.name());
      }
    } catch (ClusterException e) {
      found.missing("the member list", String.valueOf(e.getMessage()));
    }
    List<MemberStatus> statuses =
        operator.statuses().stream()
            .map(one -> one.named(names.getOrDefault(one.id(), one.endpoint())))
            .toList();
    List<MemberHealth> health = operator.health();
    for (int i = 0; i < statuses.size(); i++) {
      rules.health(statuses.get(i).name(), health.get(i).error());
    }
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

  private static List<MetricsDump> scrape(
      PageClient client, List<MemberStatus> members, Conclusions found)
      throws InterruptedException {
    List<CompletableFuture<PageClient.Response>> pages =
        members.stream()
            .map(one -> client.fetch(URI.create(one.endpoint()).resolve("/metrics")))
            .toList();
    List<MetricsDump> dumps = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      String name = members.get(i).name();
      try {
        dumps.addAll(
            MetricsText.read(
                name, ServerIds.require(pages.get(i).get().text(), members.get(i).id())));
      } catch (ExecutionException | IOException | EvidenceException e) {
        found.missing(
            "the metrics of " + name + " (" + Throwables.getRootCause(e) + ")",
            "Save them from its --listen-metrics-urls, and pass the file.");
      }
    }
    return dumps;
  }
}
