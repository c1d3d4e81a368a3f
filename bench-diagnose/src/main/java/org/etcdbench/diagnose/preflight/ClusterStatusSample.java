package org.etcdbench.diagnose.preflight;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.Patience;
import org.etcdbench.cluster.existing.Fitness;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.time.Time;

/**
 * The status and health of all members at one time.
 *
 * @param endpoints the specified members, named as in the member list
 * @param health in the order of {@code endpoints}
 * @param snapshot also covers members that the user did not specify
 * @param fitness whether a run would accept the cluster
 * @param metrics where the members serve their metrics
 */
record ClusterStatusSample(
    List<Endpoint> endpoints,
    List<MemberHealth> health,
    ClusterSnapshot snapshot,
    Fitness fitness,
    MetricsCheck metrics) {

  ClusterStatusSample {
    endpoints = List.copyOf(endpoints);
    health = List.copyOf(health);
  }

  /**
   * Queries the members, tolerating unresponsive ones.
   *
   * @throws ClusterException if no member accepts the credentials
   */
  static ClusterStatusSample take(
      List<URI> urls, PreflightSettings settings, Access access, Time time)
      throws ClusterException, InterruptedException {
    List<Endpoint> endpoints;
    List<MemberHealth> health;
    MetricsCheck metrics;
    try (Operator operator = Operator.open(urls, access, time)) {
      // Retry as a run does, so that a briefly busy machine does not fail the check.
      List<MemberStatus> statuses =
          Patience.ask(
              time, operator::statuses, all -> all.stream().allMatch(MemberStatus::answered));
      List<MemberEntry> listed = operator.membersIfKnown();
      endpoints = named(urls, statuses, listed);
      metrics = MetricsCheck.match(settings, endpoints, statuses, listed, access, time);
      health = Patience.ask(time, operator::health, all -> settled(statuses, all));
    }
    MemberFacts facts = metrics.pages().facts(settings.quotaBytes(), access, time);
    ClusterSnapshot snapshot = new Snapshots(endpoints, access, time, facts, 0).take(false);
    return new ClusterStatusSample(
        endpoints,
        health,
        snapshot,
        Fitness.of(snapshot, facts, settings.allowed(), time),
        metrics);
  }

  /** Whether all responsive members are healthy. The others have already been retried. */
  private static boolean settled(List<MemberStatus> statuses, List<MemberHealth> health) {
    return IntStream.range(0, health.size())
        .allMatch(i -> health.get(i).healthy() || !statuses.get(i).answered());
  }

  /** Names each endpoint from the member list, by ID or, if it did not respond, by client URL. */
  static List<Endpoint> named(
      List<URI> urls, List<MemberStatus> statuses, List<MemberEntry> listed) {
    List<Endpoint> named = new ArrayList<>();
    for (int i = 0; i < urls.size(); i++) {
      URI url = urls.get(i);
      MemberStatus status = statuses.get(i);
      Predicate<MemberEntry> same =
          status.answered()
              ? entry -> entry.id().equals(status.id())
              : entry -> entry.clientUrls().contains(url.toString());
      named.add(
          listed.stream()
              .filter(same.and(MemberEntry::started))
              .findFirst()
              .map(entry -> new Endpoint(entry.name(), url))
              .orElseGet(() -> Endpoint.of(url)));
    }
    return named;
  }

  /** The specified members that responded. */
  List<Endpoint> responding() {
    List<Endpoint> responding = new ArrayList<>();
    for (int i = 0; i < endpoints.size(); i++) {
      if (snapshot.members().get(i).answered()) {
        responding.add(endpoints.get(i));
      }
    }
    return responding;
  }

  /** The listed members that are not among the responding endpoints. */
  List<String> notQueried() {
    return listedExcept(snapshot.members());
  }

  /** The listed members that responded neither at an endpoint nor at an advertised URL. */
  List<String> withoutStatus() {
    return listedExcept(snapshot.answered());
  }

  private List<String> listedExcept(List<MemberStatus> members) {
    return snapshot.listed().orElse(List.of()).stream()
        .filter(entry -> members.stream().noneMatch(member -> member.id().equals(entry.id())))
        .map(entry -> entry.started() ? entry.name() : entry.id())
        .sorted()
        .toList();
  }
}
