package org.etcdbench.core.cluster.existing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.core.cluster.Allowance;
import org.etcdbench.core.cluster.MemberFacts;
import org.etcdbench.core.cluster.QuotaLimits;
import org.etcdbench.core.cluster.binary.VersionPrefix;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.MemberEntry;

/** Checks whether an existing cluster is safe to put under load. Immutable. */
public final class Fitness {
  private final ClusterSnapshot cluster;
  private final PeerConnectivity views;
  private final Set<Allowance> allowed;

  Fitness(ClusterSnapshot cluster, PeerConnectivity views, Set<Allowance> allowed) {
    this.cluster = cluster;
    this.views = views;
    this.allowed = allowed;
  }

  /**
   * Assesses a snapshot. Queries peer connectivity only if a member is unreachable.
   *
   * @param endpoints the reachable members
   * @param facts supplies their peer connectivity
   */
  public static Fitness of(
      ClusterSnapshot cluster, List<Endpoint> endpoints, MemberFacts facts, Set<Allowance> allowed)
      throws InterruptedException {
    PeerConnectivity views = new PeerConnectivity();
    if (!cluster.others().stream().allMatch(MemberStatus::answered)) {
      for (Endpoint endpoint : endpoints) {
        facts.of(endpoint).ifPresent(told -> views.add(endpoint.member(), told.peers()));
      }
    }
    return new Fitness(cluster, views, allowed);
  }

  /**
   * Returns the reasons not to write to the cluster; empty if it is safe.
   *
   * @param growthBytes the minimum expected database growth; 0 if unknown
   * @param wanted the required etcd version
   */
  List<String> refusals(long growthBytes, VersionPrefix wanted) {
    List<String> refusals = new ArrayList<>();
    alarms().ifPresent(refusals::add);
    listed().forEach(member -> missing(member).ifPresent(refusals::add));
    cluster.members().forEach(member -> loadBalanced(member).ifPresent(refusals::add));
    otherVersion(cluster.answered(), wanted).or(this::versions).ifPresent(refusals::add);
    for (MemberStatus member : cluster.answered()) {
      full(member).or(() -> tooSmall(member, growthBytes)).ifPresent(refusals::add);
    }
    tooLargeWithoutQuota(growthBytes).ifPresent(refusals::add);
    return refusals;
  }

  private Optional<String> tooLargeWithoutQuota(long growthBytes) {
    return cluster.members().stream()
        .filter(member -> member.answered() && member.quota().isEmpty())
        .filter(member -> !allowed.contains(Allowance.GROWTH) && growthBytes > blindGrowth(member))
        .findFirst()
        .map(
            member ->
                "the quota of "
                    + member.name()
                    + " is unknown, so database growth is limited to "
                    + Units.bytes(blindGrowth(member))
                    + ", but this run may need "
                    + Units.bytes(growthBytes)
                    + "; "
                    + QuotaLimits.HOW_TO_STATE);
  }

  private static long blindGrowth(MemberStatus member) {
    return QuotaLimits.limitWithoutQuota(member.dbSizeBytes()) - member.dbSizeBytes();
  }

  private List<MemberEntry> listed() {
    return cluster.listed().orElse(List.of());
  }

  /** Returns an error message if an alarm is known to be active. */
  public Optional<String> alarms() {
    List<ActiveAlarm> raised = cluster.raised();
    return raised.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the cluster has an active alarm: "
                + raised.stream()
                    .map(alarm -> alarm.kind() + " on member " + alarm.memberId())
                    .collect(Collectors.joining(", ")));
  }

  /** Returns an error message if a listed member is unstarted, disconnected or unreachable. */
  public Optional<String> missing(MemberEntry entry) {
    if (cluster.answered().stream().anyMatch(member -> member.id().equals(entry.id()))) {
      return Optional.empty();
    }
    if (!entry.started()) {
      return Optional.of(
          "member "
              + entry.id()
              + " at "
              + String.join(", ", entry.peerUrls())
              + " was added to the cluster and has not started yet");
    }
    String member = "member " + entry.name() + " (" + entry.id() + ")";
    Optional<Boolean> connected = views.connected(entry.id());
    if (connected.isPresent()) {
      return connected.get()
          ? Optional.empty()
          : Optional.of(
              member + " is not healthy: " + views.evidence(entry.id()) + whyNotReached(entry));
    }
    return allowed.contains(Allowance.UNREACHABLE)
        ? Optional.empty()
        : Optional.of(
            member
                + " is unreachable, and no other member reports whether it is running"
                + whyNotReached(entry)
                + "; specify its endpoint, or use "
                + Allowance.UNREACHABLE.option());
  }

  private String whyNotReached(MemberEntry entry) {
    List<String> reasons =
        cluster.others().stream()
            .filter(other -> other.name().equals(entry.name()))
            .map(other -> other.endpoint() + ": " + String.join("; ", other.errors()))
            .toList();
    return reasons.isEmpty() ? "" : " (" + String.join(", ", reasons) + ")";
  }

  /**
   * Returns an error message if an endpoint now leads to a different member, as with a load
   * balancer. Load could then not target a specific member.
   */
  public Optional<String> loadBalanced(MemberStatus member) {
    return listed().stream()
        .filter(entry -> entry.id().equals(member.id()) && entry.started())
        .filter(entry -> !entry.name().equals(member.name()))
        .findFirst()
        .map(
            entry ->
                member.endpoint()
                    + " was served first by member "
                    + member.name()
                    + " and then by "
                    + entry.name()
                    + ", which suggests a load balancer; specify each member's own URL");
  }

  /** Returns an error message if all of these members are learners. */
  public static Optional<String> onlyLearners(List<MemberStatus> members) {
    return members.stream().allMatch(MemberStatus::learner)
        ? Optional.of(
            "the endpoints include only learners, which reject writes; add the client URL of a voting member")
        : Optional.empty();
  }

  /** Returns an error message if a member does not run the required version. */
  public static Optional<String> otherVersion(List<MemberStatus> members, VersionPrefix wanted) {
    String others =
        members.stream()
            .filter(member -> !wanted.matches(member.version()))
            .map(member -> member.name() + " runs " + member.version())
            .collect(Collectors.joining(", "));
    return wanted.equals(VersionPrefix.ANY) || others.isEmpty()
        ? Optional.empty()
        : Optional.of("the profile requires etcd " + wanted.text() + ", but " + others);
  }

  /** Returns an error message if the members run different versions and that is not allowed. */
  public Optional<String> versions() {
    List<String> versions =
        cluster.answered().stream().map(MemberStatus::version).distinct().sorted().toList();
    if (versions.size() < 2 || allowed.contains(Allowance.MIXED_VERSIONS)) {
      return Optional.empty();
    }
    return Optional.of(
        "the members run different versions of etcd: "
            + cluster.answered().stream()
                .map(member -> member.name() + " " + member.version())
                .collect(Collectors.joining(", "))
            + "; use "
            + Allowance.MIXED_VERSIONS.option()
            + " to measure a mixed-version cluster");
  }

  /** Whether the database is known to exceed this percentage of its quota. */
  static boolean fullerThan(MemberStatus member, int pct) {
    return member
        .quota()
        .filter(quota -> member.dbSizeBytes() > QuotaLimits.shareBytes(quota, pct))
        .isPresent();
  }

  /** Returns an error message if the member's database is known to be too full. */
  public static Optional<String> full(MemberStatus member) {
    return member
        .quota()
        .filter(quota -> fullerThan(member, QuotaLimits.START_PCT))
        .map(
            quota ->
                size(member)
                    + ", more than "
                    + QuotaLimits.START_PCT
                    + "% of its quota of "
                    + Units.bytes(quota)
                    + "; compact and defragment it, or raise its quota");
  }

  private Optional<String> tooSmall(MemberStatus member, long growthBytes) {
    return member
        .quota()
        .filter(Predicate.not(quota -> allowed.contains(Allowance.GROWTH)))
        .filter(
            quota ->
                member.dbSizeBytes() + growthBytes
                    > QuotaLimits.shareBytes(quota, QuotaLimits.STOP_PCT))
        .map(
            quota ->
                size(member)
                    + " and this run will add about "
                    + Units.bytes(growthBytes)
                    + ", which together exceeds "
                    + QuotaLimits.STOP_PCT
                    + "% of its quota of "
                    + Units.bytes(quota)
                    + "; write less, or use "
                    + Allowance.GROWTH.option()
                    + " if the history is compacted during the run");
  }

  private static String size(MemberStatus member) {
    return "the database of " + member.name() + " is " + Units.bytes(member.dbSizeBytes());
  }
}
