package org.etcdbench.core.diagnosis.internal.evidence;

import com.google.common.base.Throwables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.operate.Operator;
import org.etcdbench.core.diagnosis.internal.Conclusions;
import org.etcdbench.core.diagnosis.internal.MemberState;
import org.etcdbench.core.diagnosis.internal.MetricsDump;
import org.etcdbench.core.diagnosis.internal.StatusRules;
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

  /** Where a member serves its metrics by default. */
  private record Page(String member, URI url) {}

  /**
   * Adds the status to the rules, and returns up to two dumps of each member's metrics.
   *
   * @param required whether there is no other evidence
   * @throws ClusterException if it is required and no member responds, as with a wrong CA
   */
  List<MetricsDump> read(Duration interval, boolean required, StatusRules rules, Conclusions found)
      throws ClusterException, InterruptedException {
    List<MemberStatus> unnamed = operator.statuses();
    List<MemberEntry> listed = memberList(unnamed, required, found);
    listed.forEach(rules::add);
    List<MemberStatus> statuses = new ArrayList<>();
    Map<String, Page> pages = new LinkedHashMap<>();
    Multimap<String, String> refused = LinkedHashMultimap.create();
    List<MemberHealth> health = operator.health();
    for (int i = 0; i < unnamed.size(); i++) {
      Optional<MemberEntry> entry = entryOf(unnamed.get(i), listed);
      MemberStatus status =
          unnamed.get(i).named(entry.map(MemberEntry::name).orElse(unnamed.get(i).endpoint()));
      statuses.add(status);
      boolean running = status.answered() || health.get(i).healthy();
      // the error of a health check also lists the alarms, which would hide that a member is down
      rules.health(
          status.name(), running ? health.get(i).error() : String.join(", ", status.errors()));
      if (running) {
        pages.put(
            entry.map(MemberEntry::id).orElse(status.id()),
            new Page(status.name(), URI.create(status.endpoint()).resolve("/metrics")));
      }
      if (running && !status.answered()) {
        refused.put(String.join(", ", status.errors()), status.name());
      }
    }
    refused
        .asMap()
        .forEach(
            (reason, names) ->
                found.missing(
                    "the status of " + SlowMembers.list(names), "Reason: " + reason + "."));
    addAlarms(statuses, rules, found);
    List<MemberStatus> responding = statuses.stream().filter(MemberStatus::answered).toList();
    PageClient client = new PageClient(time, TIMEOUT, access.tls().sslContext());
    long secondNs = time.nanoTime() + interval.toNanos();
    List<MetricsDump> dumps = new ArrayList<>(scrape(client, pages, found));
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
      dumps.addAll(scrape(client, pages, found));
    }
    return dumps;
  }

  private List<MemberEntry> memberList(
      List<MemberStatus> statuses, boolean required, Conclusions found)
      throws ClusterException, InterruptedException {
    try {
      return operator.members();
    } catch (ClusterException e) {
      if (statuses.stream().anyMatch(MemberStatus::answered)) {
        found.missing("the member list", String.valueOf(e.getMessage()));
      } else if (required) {
        throw e;
      }
      return List.of();
    }
  }

  private static Optional<MemberEntry> entryOf(MemberStatus status, List<MemberEntry> listed) {
    return listed.stream()
        .filter(
            one ->
                status.answered()
                    ? one.id().equals(status.id())
                    : one.clientUrls().contains(status.endpoint()))
        .filter(MemberEntry::started)
        .findFirst();
  }

  private void addAlarms(List<MemberStatus> statuses, StatusRules rules, Conclusions found)
      throws InterruptedException {
    // listing the alarms needs a quorum, and the status includes them since 3.4
    if (statuses.stream().anyMatch(one -> one.leader() && one.raftAppliedIndex() == 0)) {
      try {
        rules.alarms().add(operator.alarms());
      } catch (ClusterException e) {
        found.missing("the alarms", String.valueOf(e.getMessage()));
      }
    }
  }

  /** Takes the members by ID. */
  private List<MetricsDump> scrape(PageClient client, Map<String, Page> members, Conclusions found)
      throws InterruptedException {
    List<URI> urls =
        metricsUrls.isEmpty() || members.isEmpty()
            ? members.values().stream().map(Page::url).toList()
            : metricsUrls;
    List<CompletableFuture<PageClient.Response>> pages = urls.stream().map(client::fetch).toList();
    Map<String, String> unread = new LinkedHashMap<>();
    members.forEach((id, page) -> unread.put(id, page.member()));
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
