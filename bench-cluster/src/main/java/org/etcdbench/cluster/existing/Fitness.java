package org.etcdbench.cluster.existing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.GrowthAdvice;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.cluster.existing.PeerConnectivity.State;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Alike;
import org.etcdbench.core.util.Words;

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
   * @param facts supplies the peer connectivity of the members that responded
   */
  public static Fitness of(
      ClusterSnapshot cluster, MemberFacts facts, Set<Allowance> allowed, Time time)
      throws InterruptedException {
    List<String> unreached =
        cluster.others().stream().filter(one -> !one.answered()).map(MemberStatus::name).toList();
    List<String> ids =
        cluster.listed().orElse(List.of()).stream()
            .filter(entry -> unreached.contains(entry.name()))
            .map(MemberEntry::id)
            .toList();
    PeerConnectivity views = PeerConnectivity.ask(cluster.answered(), ids, facts, time);
    return new Fitness(cluster, views, allowed);
  }

  /**
   * Returns the reasons not to write to the cluster; empty if it is safe.
   *
   * @param growthBytes the minimum expected database growth; 0 if unknown
   * @param wanted the required etcd version
   */
  List<String> refusals(
      long growthBytes, VersionPrefix wanted, GrowthAdvice advice, PageReuse reuse) {
    List<String> refusals = new ArrayList<>();
    alarms().ifPresent(refusals::add);
    refusals.addAll(missingAmong(listed()));
    loadBalancer().ifPresent(refusals::add);
    otherVersion(cluster.answered(), wanted)
        .map(cause -> cause + "; change or remove etcd.version")
        .or(this::versions)
        .ifPresent(refusals::add);
    refusals.addAll(
        new SpaceRefusals(cluster, advice, reuse)
            .of(allowed.contains(Allowance.GROWTH) ? 0 : growthBytes));
    return refusals;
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
                + Alike.groups(raised, ActiveAlarm::kind).stream()
                    .map(
                        same ->
                            same.state()
                                + same.form(" on member ", " on members ")
                                + same.names(ActiveAlarm::memberId))
                    .collect(Collectors.joining(", ")));
  }

  /** Returns an error message if a listed member is not known to be up. */
  public Optional<String> missing(MemberEntry entry) {
    return missingAmong(List.of(entry)).stream().findFirst();
  }

  /** Like {@link #missing}, with one message for all members that have the same problem. */
  public List<String> missingAmong(List<MemberEntry> entries) {
    List<MemberEntry> silent = silent(entries);
    List<String> messages = new ArrayList<>();
    List<MemberEntry> unstarted = silent.stream().filter(entry -> !entry.started()).toList();
    if (!unstarted.isEmpty()) {
      messages.add(unstarted(unstarted));
    }
    List<MemberEntry> lost = silent.stream().filter(this::disconnected).toList();
    for (Alike<MemberEntry> same : Alike.groups(lost, entry -> views.lostBy(entry.id()))) {
      messages.add(
          subject(same.members())
              + " not healthy: "
              + same.state()
              + " lost the connection to "
              + same.form("it", "them")
              + whyNotReached(same.members()));
    }
    List<MemberEntry> cutOff = entries.stream().filter(this::cutOff).toList();
    if (!cutOff.isEmpty()) {
      messages.add(subject(cutOff) + " cut off from the leader");
    }
    List<MemberEntry> unknown =
        silent.stream()
            .filter(entry -> entry.started() && views.state(entry.id()) == State.UNKNOWN)
            .toList();
    if (!unknown.isEmpty() && !allowed.contains(Allowance.UNREACHABLE)) {
      messages.add(unreachable(unknown));
    }
    return messages;
  }

  /** The IDs of the members that are unstarted or disconnected, which no option accepts. */
  List<String> down() {
    return silent(listed()).stream()
        .filter(entry -> !entry.started() || disconnected(entry))
        .map(MemberEntry::id)
        .toList();
  }

  private List<MemberEntry> silent(List<MemberEntry> entries) {
    return entries.stream()
        .filter(entry -> cluster.answered().stream().noneMatch(one -> one.id().equals(entry.id())))
        .sorted(Comparator.comparing(MemberEntry::name))
        .toList();
  }

  /** A member with an endpoint must also pass a linearizable read, which covers this case. */
  private boolean cutOff(MemberEntry entry) {
    return cluster.others().stream()
        .anyMatch(
            one -> one.id().equals(entry.id()) && one.errors().contains(DownAdvice.NO_LEADER));
  }

  private boolean disconnected(MemberEntry entry) {
    return entry.started() && views.state(entry.id()) == State.DOWN;
  }

  private static String unstarted(List<MemberEntry> entries) {
    String names =
        Words.list(
            entries.stream()
                .map(entry -> entry.id() + " at " + String.join(", ", entry.peerUrls()))
                .toList());
    return entries.size() == 1
        ? "member " + names + " was added to the cluster and has not started yet"
        : "members " + names + " were added to the cluster and have not started yet";
  }

  private String unreachable(List<MemberEntry> entries) {
    boolean one = entries.size() == 1;
    return subject(entries)
        + " unreachable, and no other member shows that "
        + (one ? "it is running" : "they are running")
        + whyNotReached(entries)
        + (one ? "; specify its endpoint" : "; specify their endpoints")
        // only the leader receives from every member
        + (cluster.answered().stream().anyMatch(MemberStatus::leader) ? "" : " or the leader's")
        + ", or use "
        + Allowance.UNREACHABLE.option();
  }

  private static String subject(List<MemberEntry> entries) {
    String names =
        Words.list(entries.stream().map(entry -> entry.name() + " (" + entry.id() + ")").toList());
    return entries.size() == 1 ? "member " + names + " is" : "members " + names + " are";
  }

  private String whyNotReached(List<MemberEntry> entries) {
    List<MemberStatus> tried =
        entries.stream()
            .flatMap(
                entry -> cluster.others().stream().filter(it -> it.name().equals(entry.name())))
            .toList();
    return tried.isEmpty() ? "" : " (" + errors(tried) + ")";
  }

  /** Gives each error once, after the endpoints that returned it. */
  static String errors(List<MemberStatus> silent) {
    return Alike.groups(silent, status -> String.join("; ", status.errors())).stream()
        .map(same -> same.names(MemberStatus::endpoint) + ": " + same.state())
        .collect(Collectors.joining("; "));
  }

  /** One endpoint is enough, because the advice covers them all. */
  private Optional<String> loadBalancer() {
    return cluster.members().stream().flatMap(member -> loadBalanced(member).stream()).findFirst();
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
        byVersion(members.stream().filter(member -> !wanted.matches(member.version())).toList());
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
            + byVersion(cluster.answered())
            + "; use "
            + Allowance.MIXED_VERSIONS.option()
            + " to measure a mixed-version cluster");
  }

  private static String byVersion(List<MemberStatus> members) {
    return Alike.groups(members, MemberStatus::version).stream()
        .map(same -> same.names(MemberStatus::name) + same.form(" runs ", " run ") + same.state())
        .collect(Collectors.joining(", "));
  }

  /** Whether the database is known to exceed this percentage of its quota. */
  public static boolean fullerThan(MemberStatus member, int pct) {
    return member
        .quota()
        .filter(quota -> member.dbSizeBytes() > QuotaLimits.shareBytes(quota, pct))
        .isPresent();
  }
}
