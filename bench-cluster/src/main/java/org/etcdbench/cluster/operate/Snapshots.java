package org.etcdbench.cluster.operate;

import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberAddress;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;

/**
 * Captures a cluster's state, including members without an endpoint and optionally data hashes.
 * Opens new connections each time. Thread-safe.
 */
public final class Snapshots {
  /** A quota changes only with a restart, and reading it costs the member a page of metrics. */
  private static final Duration QUOTA_MAX_AGE = Duration.ofSeconds(10);

  private record Quota(long bytes, long readAtNs) {}

  private final Map<Endpoint, Quota> quotas = new ConcurrentHashMap<>();
  private final List<Endpoint> endpoints;
  private final Access access;
  private final Time time;
  private final MemberFacts facts;
  private final long hashUpToBytes;

  /**
   * Creates a snapshot source without connecting.
   *
   * @param endpoints at least one reachable member
   * @param facts supplies details that etcd's API lacks
   * @param hashUpToBytes the largest database to hash, or 0 for none; hashing reads all data and
   *     may delay writes
   */
  public Snapshots(
      List<Endpoint> endpoints, Access access, Time time, MemberFacts facts, long hashUpToBytes) {
    this.endpoints = List.copyOf(endpoints);
    this.access = access;
    this.time = time;
    this.facts = facts;
    this.hashUpToBytes = hashUpToBytes;
  }

  /**
   * Takes a snapshot. Unresponsive members and missing details do not make it fail.
   *
   * @param compareData whether to request data hashes, within this source's limit
   */
  public ClusterSnapshot take(boolean compareData) throws InterruptedException {
    try (Operator operator = Operator.open(urls(), access, time)) {
      List<MemberStatus> members = members(operator.statuses());
      Optional<List<MemberEntry>> listed = listed(operator);
      List<MemberStatus> others = others(operator, listed.orElse(List.of()), members);
      boolean requested = compareData && hashUpToBytes > 0;
      String notHashed = requested ? whyNotHashed(members) : "";
      DataHashes hashes = requested && notHashed.isEmpty() ? operator.hashes() : null;
      return new ClusterSnapshot(
          time.now().truncatedTo(ChronoUnit.MILLIS),
          members,
          others,
          listed.orElse(null),
          alarms(operator).orElse(null),
          hashes,
          notHashed);
    } catch (ClusterException e) {
      return loginFailed(String.valueOf(e.getMessage()));
    }
  }

  private ClusterSnapshot loginFailed(String reason) {
    return ClusterSnapshot.of(
        endpoints.stream()
            .map(e -> MemberStatus.silent(e.member(), e.uri().toString(), reason))
            .toList());
  }

  private List<URI> urls() {
    return endpoints.stream().map(Endpoint::uri).toList();
  }

  private static Optional<List<MemberEntry>> listed(Operator operator) throws InterruptedException {
    try {
      return Optional.of(operator.members().stream().map(Snapshots::namedLikeEndpoint).toList());
    } catch (ClusterException e) {
      return Optional.empty();
    }
  }

  /** Entries are matched with endpoints by name, and those names have no control characters. */
  private static MemberEntry namedLikeEndpoint(MemberEntry entry) {
    return new MemberEntry(
        entry.id(),
        entry.name().replaceAll("\\p{Cntrl}", "?"),
        entry.peerUrls(),
        entry.clientUrls(),
        entry.learner());
  }

  private static Optional<List<ActiveAlarm>> alarms(Operator operator) throws InterruptedException {
    try {
      return Optional.of(operator.alarms());
    } catch (ClusterException e) {
      return Optional.empty();
    }
  }

  /** Adds each member's name and quota to its status. */
  private List<MemberStatus> members(List<MemberStatus> statuses) throws InterruptedException {
    List<MemberStatus> members = new ArrayList<>();
    for (int i = 0; i < endpoints.size(); i++) {
      members.add(withQuota(statuses.get(i).named(endpoints.get(i).member()), endpoints.get(i)));
    }
    return members;
  }

  /** Looks up the quota separately, because status responses lack it before etcd 3.6. */
  private MemberStatus withQuota(MemberStatus member, Endpoint at) throws InterruptedException {
    if (!member.answered() || member.quota().isPresent()) {
      return member;
    }
    Quota known = quotas.get(at);
    if (known != null && time.nanoTime() - known.readAtNs() < QUOTA_MAX_AGE.toNanos()) {
      return member.withQuota(known.bytes());
    }
    OptionalLong quota =
        facts.of(at).map(MemberFacts.Facts::quotaBytes).orElse(OptionalLong.empty());
    quota.ifPresent(bytes -> quotas.put(at, new Quota(bytes, time.nanoTime())));
    return quota.isPresent() ? member.withQuota(quota.getAsLong()) : member;
  }

  /** Queries the listed members that have no endpoint, at their advertised URLs. */
  private List<MemberStatus> others(
      Operator operator, List<MemberEntry> listed, List<MemberStatus> members)
      throws InterruptedException {
    Set<String> known = members.stream().map(MemberStatus::id).collect(Collectors.toSet());
    Set<String> names = members.stream().map(MemberStatus::name).collect(Collectors.toSet());
    List<MemberStatus> others = new ArrayList<>();
    for (MemberEntry entry : listed) {
      boolean hasEndpoint = known.contains(entry.id()) || names.contains(entry.name());
      if (!hasEndpoint && entry.started() && !entry.proxy()) {
        others.add(other(operator, entry));
      }
    }
    return others;
  }

  private MemberStatus other(Operator operator, MemberEntry entry) throws InterruptedException {
    MemberStatus answer =
        MemberStatus.silent(entry.name(), "", "it advertises no usable client URL");
    for (String url : entry.clientUrls()) {
      Optional<URI> uri = MemberSearch.usable(url);
      if (uri.isPresent() && !answer.answered()) {
        Endpoint endpoint = new Endpoint(entry.name(), uri.get());
        answer = withQuota(operator.statusAt(new MemberAddress(endpoint, entry.id())), endpoint);
      }
    }
    return answer;
  }

  private String whyNotHashed(List<MemberStatus> members) {
    long largest = members.stream().mapToLong(MemberStatus::dbSizeBytes).max().orElse(0);
    return largest <= hashUpToBytes
        ? ""
        : "the largest database is "
            + Units.bytes(largest)
            + " and hashing reads all of it, so hashes are only requested up to "
            + Units.bytes(hashUpToBytes);
  }
}
