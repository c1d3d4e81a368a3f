package org.etcdbench.diagnose.evidence;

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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.metrics.PageClient;
import org.etcdbench.cluster.metrics.ServerIds;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.rules.MetricsDump;
import org.etcdbench.diagnose.status.Context;
import org.etcdbench.diagnose.status.Observation;
import org.etcdbench.diagnose.status.Observation.Alarms;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.HealthPass;
import org.etcdbench.diagnose.status.Observation.Page;
import org.etcdbench.diagnose.status.Observation.Status;

/**
 * Gets from running members what etcdctl and curl would print.
 *
 * @param metricsUrls the members' pages in any order; empty for those at their client URLs
 */
record LiveCluster(Operator operator, Access access, List<URI> metricsUrls, Time time) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Where a member serves its metrics by default. */
  private record MetricsUrl(String member, URI url) {}

  /**
   * What only running members show.
   *
   * @param dumps up to two of each member's metrics
   * @param roundTripsMs between the leader and each follower, by ID; empty if they were not timed
   */
  record Reading(List<MetricsDump> dumps, Map<String, Double> roundTripsMs) {
    static final Reading NONE = new Reading(List.of(), Map.of());
  }

  /**
   * Adds the status to the outputs, and returns the rest.
   *
   * @param required whether there is no other evidence
   * @throws ClusterException if it is required and no member responds, as with a wrong CA
   */
  Reading read(Duration interval, boolean required, Outputs outputs, Conclusions found)
      throws ClusterException, InterruptedException {
    List<MemberStatus> unnamed = operator.statuses();
    List<MemberEntry> listed = memberList(unnamed, required, found);
    Context context = Context.live(time.now());
    outputs.add(
        context,
        listed.stream()
            .<Observation>map(entry -> new Observation.Listed(entry, true, null))
            .toList());
    List<Observation> rows = new ArrayList<>();
    List<MemberStatus> statuses = new ArrayList<>();
    Map<String, MetricsUrl> pages = new LinkedHashMap<>();
    Multimap<String, String> refused = LinkedHashMultimap.create();
    List<MemberHealth> health = operator.health();
    for (int i = 0; i < unnamed.size(); i++) {
      Optional<MemberEntry> entry = entryOf(unnamed.get(i), listed);
      MemberStatus status =
          unnamed.get(i).named(entry.map(MemberEntry::name).orElse(unnamed.get(i).endpoint()));
      statuses.add(status);
      boolean running = status.answered() || health.get(i).healthy();
      Duration took = Duration.ofNanos(health.get(i).tookNs());
      if (!running) {
        // the error of a health check also lists the alarms, which would hide that a member is down
        rows.add(
            new Failure(
                status.name(), Observation.Request.STATUS, String.join(", ", status.errors())));
      } else if (health.get(i).healthy()) {
        rows.add(new HealthPass(status.name(), took));
      } else {
        rows.add(new Failure(status.name(), Observation.Request.HEALTH, health.get(i).error()));
      }
      if (running) {
        pages.put(
            entry.map(MemberEntry::id).orElse(status.id()),
            new MetricsUrl(status.name(), URI.create(status.endpoint()).resolve("/metrics")));
      }
      if (running && !status.answered()) {
        refused.put(String.join(", ", status.errors()), status.name());
      }
    }
    refused
        .asMap()
        .forEach(
            (reason, names) ->
                found.missing("the status of " + Words.list(names), "Reason: " + reason + "."));
    outputs.add(context, rows);
    outputs.add(context, alarms(statuses, found));
    outputs.add(
        context,
        statuses.stream()
            .filter(MemberStatus::answered)
            .<Observation>map(status -> new Status(MemberState.of(status), null))
            .toList());
    List<MetricsDump> dumps = scrapeTwice(pages, interval, outputs, found);
    return new Reading(dumps, dumps.isEmpty() ? Map.of() : roundTripsMs(unnamed));
  }

  /** Call it after the dumps, so that they do not count its reads. */
  private Map<String, Double> roundTripsMs(List<MemberStatus> statuses)
      throws InterruptedException {
    Optional<MemberStatus> leader = statuses.stream().filter(MemberStatus::leader).findFirst();
    if (leader.isEmpty()
        || statuses.size() < 2
        || !statuses.stream().allMatch(MemberStatus::answered)) {
      return Map.of();
    }
    Map<String, Double> byName =
        operator.roundTrips(leader.get().name()).map(RoundTrips::toLeaderMs).orElse(Map.of());
    Map<String, Double> byId = new LinkedHashMap<>();
    for (MemberStatus status : statuses) {
      Optional.ofNullable(byName.get(status.name())).ifPresent(ms -> byId.put(status.id(), ms));
    }
    return byId;
  }

  private List<MetricsDump> scrapeTwice(
      Map<String, MetricsUrl> pages, Duration interval, Outputs outputs, Conclusions found)
      throws InterruptedException {
    PageClient client = new PageClient(time, TIMEOUT, access.tls().sslContext());
    long secondNs = time.nanoTime() + interval.toNanos();
    List<MetricsDump> dumps = new ArrayList<>(observe(scrape(client, pages, found), outputs));
    if (!dumps.isEmpty()) {
      time.sleepUntil(secondNs);
      dumps.addAll(observe(scrape(client, pages, found), outputs));
    }
    return dumps;
  }

  private List<MetricsDump> observe(List<MetricsDump> dumps, Outputs outputs) {
    for (MetricsDump dump : dumps) {
      dump.memberId()
          .ifPresent(id -> outputs.add(Context.live(time.now()), List.of(new Page(id, dump))));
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

  private List<Observation> alarms(List<MemberStatus> statuses, Conclusions found)
      throws InterruptedException {
    // listing the alarms needs a quorum, and the status includes them since 3.4
    if (statuses.stream().anyMatch(one -> one.leader() && one.raftAppliedIndex() == 0)) {
      try {
        return List.of(new Alarms(operator.alarms()));
      } catch (ClusterException e) {
        found.missing("the alarms", String.valueOf(e.getMessage()));
      }
    }
    return List.of();
  }

  /** Takes the members by ID. */
  private List<MetricsDump> scrape(
      PageClient client, Map<String, MetricsUrl> members, Conclusions found)
      throws InterruptedException {
    List<URI> urls =
        metricsUrls.isEmpty() || members.isEmpty()
            ? members.values().stream().map(MetricsUrl::url).toList()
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
          dumps.addAll(MetricsText.ofPage(name, page));
        }
      } catch (ExecutionException | IOException | EvidenceException e) {
        reason = " (" + Throwables.getRootCause(e) + ")";
      }
    }
    if (!unread.isEmpty()) {
      found.missing(
          "the metrics of " + Words.list(unread.values()) + reason,
          "Give their --listen-metrics-urls with --metrics-urls, or pass a dump of each.");
    }
    return dumps;
  }
}
