package org.etcdbench.cluster.metrics;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where each member's metrics are. A configured URL belongs to the member whose {@code
 * etcd_server_id} it serves, whatever its position or label. Readers check the ID again on every
 * page, because a URL may be down at first or lead to several members in turn.
 *
 * @param targets in the order of the members
 * @param ids the known member IDs, by name
 * @param warnings one for each configured page that does not say which member it describes
 */
public record MemberPages(
    List<MetricsTarget> targets, Map<String, String> ids, List<String> warnings) {
  private static final Logger log = LoggerFactory.getLogger(MemberPages.class);

  public MemberPages {
    targets = List.copyOf(targets);
    ids = Map.copyOf(ids);
    warnings = List.copyOf(warnings);
  }

  /** No configured URLs: every member is expected to serve its metrics at its client URL. */
  public static MemberPages atClientUrls(Map<String, String> ids) {
    return new MemberPages(List.of(), ids, List.of());
  }

  /**
   * Fetches each configured URL once, and assigns it to its member.
   *
   * @param assumed each member's URL as the user listed it, or its default
   * @param defaults the default URLs by member name, which are not fetched
   * @param ids the known member IDs by name, which may include members without a target
   * @throws ForeignPageException if a page describes none of these members, or one of them twice
   */
  public static MemberPages match(
      List<MetricsTarget> assumed,
      Map<String, URI> defaults,
      Map<String, String> ids,
      Access access,
      Time time)
      throws ForeignPageException, InterruptedException {
    List<MetricsTarget> configured =
        assumed.stream().filter(one -> !one.url().equals(defaults.get(one.member()))).toList();
    Map<URI, List<String>> served = fetchIds(configured, access, time);
    Map<String, URI> urls = assign(configured, served, ids);
    return new MemberPages(
        assumed.stream()
            .map(
                one ->
                    new MetricsTarget(
                        one.member(),
                        urls.getOrDefault(one.member(), one.url()),
                        ids.get(one.member())))
            .toList(),
        ids,
        configured.stream()
            .map(MetricsTarget::member)
            .filter(member -> List.of().equals(served.get(urls.get(member))))
            .map(
                member ->
                    urls.get(member)
                        + " has no "
                        + EtcdMetric.SERVER_ID
                        + ", so it is only assumed to describe member "
                        + member)
            .toList());
  }

  /** The member IDs at each URL that responds. */
  private static Map<URI, List<String>> fetchIds(
      List<MetricsTarget> targets, Access access, Time time) throws InterruptedException {
    Map<URI, List<String>> served = new HashMap<>();
    if (targets.isEmpty()) {
      return served;
    }
    PageClient client = new PageClient(time, MemberLink.ASKED, access.tls().sslContext());
    List<CompletableFuture<PageClient.Response>> pages =
        targets.stream().map(target -> client.fetch(target.url())).toList();
    for (int i = 0; i < targets.size(); i++) {
      try {
        served.put(targets.get(i).url(), ServerIds.in(pages.get(i).get().text()));
      } catch (ExecutionException | IOException e) {
        // the readers report missing metrics
        log.debug("no metrics at {}", targets.get(i).url(), e);
      }
    }
    return served;
  }

  /** A URL that names no member keeps its place, or else goes to a member that has none left. */
  private static Map<String, URI> assign(
      List<MetricsTarget> configured, Map<URI, List<String>> served, Map<String, String> ids)
      throws ForeignPageException {
    List<String> members = configured.stream().map(MetricsTarget::member).toList();
    Map<String, URI> urls = new HashMap<>();
    List<MetricsTarget> unidentified = new ArrayList<>();
    for (MetricsTarget target : configured) {
      List<String> onPage = served.getOrDefault(target.url(), List.of());
      if (onPage.isEmpty()) {
        unidentified.add(target);
        continue;
      }
      String owner = owner(target, onPage, ids);
      if (!members.contains(owner)) {
        throw refusal(
            target,
            "serves the metrics of member "
                + owner
                + ", but a URL for "
                + target.member()
                + " is expected");
      }
      URI same = urls.putIfAbsent(owner, target.url());
      if (same != null) {
        throw refusal(
            target,
            "serves the metrics of member "
                + owner
                + ", as does "
                + Secrets.hiddenInMessage(same.toString()));
      }
    }
    Deque<URI> displaced = new ArrayDeque<>();
    for (MetricsTarget target : unidentified) {
      if (urls.putIfAbsent(target.member(), target.url()) != null) {
        displaced.add(target.url());
      }
    }
    members.stream()
        .filter(member -> !urls.containsKey(member))
        .toList()
        .forEach(member -> urls.put(member, displaced.remove()));
    return urls;
  }

  private static String owner(MetricsTarget target, List<String> onPage, Map<String, String> ids)
      throws ForeignPageException {
    if (onPage.size() > 1) {
      throw refusal(target, "combines the metrics of " + onPage.size() + " members");
    }
    return ids.keySet().stream()
        .filter(name -> onPage.get(0).equals(ids.get(name)))
        .findFirst()
        .orElseThrow(
            () ->
                refusal(
                    target,
                    "serves the metrics of another cluster (member ID " + onPage.get(0) + ")"));
  }

  private static ForeignPageException refusal(MetricsTarget target, String problem) {
    return new ForeignPageException(
        "metrics-urls: "
            + target.shownUrl()
            + " "
            + problem
            + "; specify the --listen-metrics-urls of the members in --endpoints");
  }

  /** A member's target, which is at its client URL unless another was configured. */
  public MetricsTarget of(Endpoint member) {
    return targets.stream()
        .filter(target -> target.member().equals(member.member()))
        .findFirst()
        .orElseGet(
            () ->
                new MetricsTarget(
                    member.member(), member.uri().resolve("/metrics"), ids.get(member.member())));
  }

  /**
   * Reads the members' quota and peers from these pages.
   *
   * @param statedQuotaBytes the quota of a member that reports none; empty if it was not stated
   */
  public MemberFacts facts(OptionalLong statedQuotaBytes, Access access, Time time) {
    MemberFacts metrics = new FactsFromMetrics(this::of, access, time);
    return member -> {
      Optional<MemberFacts.Facts> reported = metrics.of(member);
      boolean hasQuota = reported.filter(known -> known.quotaBytes().isPresent()).isPresent();
      return hasQuota || statedQuotaBytes.isEmpty()
          ? reported
          : Optional.of(
              new MemberFacts.Facts(
                  statedQuotaBytes, reported.map(MemberFacts.Facts::peers).orElse(Map.of())));
    };
  }
}
