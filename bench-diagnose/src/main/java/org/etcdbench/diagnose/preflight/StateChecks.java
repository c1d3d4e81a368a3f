package org.etcdbench.diagnose.preflight;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.cluster.SharedHost;
import org.etcdbench.cluster.SharedHosts;
import org.etcdbench.cluster.existing.Fitness;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.status.StatusRules;

/** Checks the members' reported status, failing wherever a run would refuse to start. */
record StateChecks(ClusterStatusSample sample) {
  /** The source cited for limits that a run also enforces. */
  static final String REFUSAL = "required by etcd-bench run";

  private static final String SKIPPED =
      "skipped, because it gave no status at an advertised client URL; add a URL that reaches it to --endpoints";

  List<Check> all() {
    List<Check> checks = new ArrayList<>(health());
    checks.add(members());
    checks.add(alarms());
    checks.add(unlessSkipped(versions(), sample.withoutStatus()));
    checks.addAll(quotas());
    checks.add(unlessSkipped(sharedHost(), sample.notQueried()));
    StatusRules.problems(sample.snapshot().answered())
        .forEach(one -> warning(one).ifPresent(checks::add));
    return checks;
  }

  /** A check of all members cannot pass if it skipped some of them. */
  static Check unlessSkipped(Check check, List<String> skipped) {
    return check.verdict() != Verdict.PASS || skipped.isEmpty()
        ? check
        : new Check(
            check.topic(),
            check.subject(),
            Verdict.UNKNOWN,
            check.found() + "; not checked: " + String.join(", ", skipped),
            check.limit(),
            check.source());
  }

  /** Converts a problem of {@code diagnose}, unless another check covers it. */
  private static Optional<Check> warning(Problem problem) {
    Topic topic =
        switch (problem.fault()) {
          case UNEQUAL_SIZES, FRAGMENTED -> Topic.DB_SIZE;
          case DATA_BUG -> Topic.KNOWN_BUGS;
          default -> null;
        };
    String found = String.join(" ", problem.sentences()) + " " + problem.advice();
    String subject = String.join(", ", problem.members());
    return Optional.ofNullable(topic)
        .map(
            known ->
                new Check(
                    known,
                    subject,
                    Verdict.WARN,
                    found,
                    known == Topic.DB_SIZE
                        ? "databases of similar size, mostly in use"
                        : "a release without such bugs",
                    "etcd-bench diagnose"));
  }

  List<Check> health() {
    List<Check> checks = new ArrayList<>();
    for (int i = 0; i < sample.endpoints().size(); i++) {
      MemberHealth health = sample.health().get(i);
      MemberStatus status = sample.snapshot().members().get(i);
      boolean answered = status.answered();
      // a member may serve reads and still refuse its status to this user
      String problem = health.healthy() ? String.join("; ", status.errors()) : health.error();
      String found =
          health.healthy() && answered
              ? "responded in " + Units.shortTime(health.tookNs())
              : problem + (answered ? "" : "; remaining checks of this member skipped");
      checks.add(
          health(
              sample.endpoints().get(i).member(),
              health.healthy() && answered ? Verdict.PASS : Verdict.FAIL,
              found));
    }
    Set<String> given =
        sample.endpoints().stream().map(Endpoint::member).collect(Collectors.toSet());
    sample.withoutStatus().stream()
        .filter(member -> !given.contains(member))
        .forEach(member -> checks.add(health(member, Verdict.UNKNOWN, SKIPPED)));
    return checks;
  }

  static Check health(String subject, Verdict verdict, String found) {
    return new Check(
        Topic.HEALTH,
        subject,
        verdict,
        found,
        "linearizable read, no alarm",
        "etcdctl endpoint health");
  }

  private static Check ofCluster(Topic topic, Verdict verdict, String found, String limit) {
    return new Check(topic, ClusterChecks.CLUSTER, verdict, found, limit, REFUSAL);
  }

  /** Whether the endpoints and the member list name the same members. */
  Check members() {
    Optional<String> learners = Fitness.onlyLearners(sample.snapshot().members());
    if (learners.isPresent()) {
      return members(Verdict.FAIL, learners.get());
    }
    Optional<List<MemberEntry>> listed = sample.snapshot().listed();
    if (listed.isEmpty()) {
      return members(Verdict.UNKNOWN, "cannot retrieve the member list");
    }
    List<String> wrong = new ArrayList<>(invalidEndpoints(listed.orElseThrow()));

    if (wrong.isEmpty()) {
      sample.snapshot().members().stream()
          .flatMap(member -> sample.fitness().loadBalanced(member).stream())
          .findFirst()
          .ifPresent(wrong::add);
    }
    Set<String> named =
        sample.endpoints().stream().map(Endpoint::member).collect(Collectors.toSet());
    // The health check covers the members that the user specified.
    List<MemberEntry> others =
        listed.orElseThrow().stream().filter(entry -> !named.contains(entry.name())).toList();
    wrong.addAll(sample.fitness().missingAmong(others));
    List<String> unnamed = others.stream().map(MemberEntry::name).sorted().toList();
    if (!wrong.isEmpty()) {
      return members(Verdict.FAIL, String.join("; ", wrong));
    }
    return unnamed.isEmpty()
        ? members(
            Verdict.PASS, "the endpoints cover all members (" + listed.orElseThrow().size() + ")")
        : members(
            Verdict.WARN,
            "missing from the endpoints: "
                + String.join(", ", unnamed)
                + "; a member without an endpoint receives no load, and its health, disk and clock are not checked; add --cluster-members");
  }

  static Check members(Verdict verdict, String found) {
    return ofCluster(Topic.MEMBERS, verdict, found, "each member listed once and reachable");
  }

  /** Describes endpoints that are duplicates or belong to another cluster. */
  private List<String> invalidEndpoints(List<MemberEntry> listed) {
    Set<String> ids = listed.stream().map(MemberEntry::id).collect(Collectors.toSet());
    Map<String, MemberStatus> seen = new HashMap<>();
    List<String> invalidEndpoints = new ArrayList<>();
    List<String> foreign = new ArrayList<>();
    for (MemberStatus member : sample.snapshot().members()) {
      if (member.answered()) {
        MemberStatus same = seen.putIfAbsent(member.id(), member);
        if (same != null) {
          invalidEndpoints.add(
              same.endpoint() + " and " + member.endpoint() + " are the same member");
        }
        if (!ids.contains(member.id())) {
          foreign.add(member.endpoint());
        }
      }
    }
    if (!foreign.isEmpty()) {
      String verb = foreign.size() == 1 ? " belongs" : " belong";
      invalidEndpoints.add(Words.list(foreign) + verb + " to another cluster");
    }
    return invalidEndpoints;
  }

  Check alarms() {
    Optional<String> raised = sample.fitness().alarms();
    if (raised.isPresent()) {
      return alarms(Verdict.FAIL, raised.get());
    }
    return sample.snapshot().alarms() == null
        ? alarms(Verdict.UNKNOWN, "cannot retrieve the alarms")
        : alarms(Verdict.PASS, "no active alarms");
  }

  private static Check alarms(Verdict verdict, String found) {
    return ofCluster(Topic.ALARMS, verdict, found, "no active alarms");
  }

  Check versions() {
    List<MemberStatus> answered = sample.snapshot().answered();
    if (answered.isEmpty()) {
      return versions(Verdict.UNKNOWN, "no member is responding");
    }
    List<String> versions =
        answered.stream().map(MemberStatus::version).distinct().sorted().toList();
    Verdict accepted = versions.size() == 1 ? Verdict.PASS : Verdict.WARN;
    return sample
        .fitness()
        .versions()
        .map(mixed -> versions(Verdict.FAIL, mixed))
        .orElseGet(() -> versions(accepted, "etcd " + String.join(", ", versions)));
  }

  private static Check versions(Verdict verdict, String found) {
    return ofCluster(Topic.VERSIONS, verdict, found, "same version on all members");
  }

  List<Check> quotas() {
    return sample.snapshot().answered().stream().map(StateChecks::quota).toList();
  }

  static Check quota(MemberStatus member) {
    boolean large = Fitness.fullerThan(member, QuotaLimits.START_PCT);
    long reusable = large ? QuotaLimits.reusableBytes(member) : 0;
    Function<Long, String> use =
        quota ->
            Units.bytes(member.dbSizeBytes())
                + " of "
                + Units.bytes(quota)
                + String.format(Locale.ROOT, " (%.0f%%)", PERCENT * member.dbSizeBytes() / quota)
                + (reusable == 0
                    ? ""
                    : ", with "
                        + Units.bytes(member.dbSizeInUseBytes())
                        + " in use; only a run that writes at most "
                        + Units.bytes(reusable)
                        + " can start");
    Verdict ifLarge = reusable > 0 ? Verdict.WARN : Verdict.FAIL;
    Verdict known = large ? ifLarge : Verdict.PASS;
    return new Check(
        Topic.QUOTA,
        member.name(),
        member.quota().isPresent() ? known : Verdict.UNKNOWN,
        member
            .quota()
            .map(use)
            .orElseGet(
                () ->
                    Units.bytes(member.dbSizeBytes())
                        + "; quota unknown: "
                        + QuotaLimits.HOW_TO_STATE),
        "database <= " + QuotaLimits.START_PCT + "% of quota",
        REFUSAL);
  }

  Check sharedHost() {
    Optional<SharedHost> shared = SharedHosts.among(sample.endpoints());
    return new Check(
        Topic.SHARED_HOST,
        ClusterChecks.CLUSTER,
        shared.isPresent() ? Verdict.WARN : Verdict.PASS,
        shared
            .map(SharedHost::text)
            .orElse("no member shares an address with another member or this machine"),
        "one machine per member",
        "etcd-bench: required to measure capacity");
  }
}
