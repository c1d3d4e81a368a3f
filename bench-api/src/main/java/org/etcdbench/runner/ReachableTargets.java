package org.etcdbench.runner;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.run.checks.LearnerChecks;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.setting.Settings;

/**
 * Matches the targets of tests against the members that have an endpoint. Load is never sent to a
 * URL from the member list, because the user did not name it.
 */
record ReachableTargets(ExistingMembers cluster) {

  /**
   * The role to use for every test, if a built-in profile has a target that no endpoint serves. All
   * endpoints then have the other role, so the tests that can run as written keep their members.
   */
  private Optional<Target> substitute(RunProfile profile) {
    if (!isPartial() || profile.sets(Settings.TARGET) || !profile.isBuiltIn()) {
      return Optional.empty();
    }
    Plan asWritten =
        profile
            .withOverrides(List.of())
            .with(Settings.MEMBERS, cluster.size())
            .plan(cluster.memberNames());
    return unreachable(asWritten).flatMap(missing -> reachableRole());
  }

  /** The profile, with another target if it is built in and cannot run as written. */
  RunProfile adapt(RunProfile profile) {
    return substitute(profile).map(role -> profile.with(Settings.TARGET, role)).orElse(profile);
  }

  /** The warning that {@link #adapt} changes this profile; empty if it does not. */
  Optional<String> warning(RunProfile profile) {
    return substitute(profile)
        .map(
            role ->
                "All tests use target "
                    + role.label()
                    + ", because "
                    + roles()
                    + ". To run the profile as written, "
                    + addEndpoints());
  }

  /** Refuses a plan with a test that could not connect to its target. */
  void require(Plan plan, Optional<Invocation> command) {
    boolean overridable = command.filter(Invocation::imitatesEtcdBenchmark).isEmpty();
    Optional<Target> missing = unreachable(plan);
    if (missing.isPresent()) {
      throw new RunRefusedException(
          "no endpoint serves target "
              + missing.get().label()
              + ", because "
              + roles()
              + "; "
              + (overridable && reaches(Target.ALL)
                  ? "set -p target=all to use these endpoints, or "
                  : "")
              + addEndpoints());
    }
    requireMemberForEachApiServer(plan);
    Set<String> learners =
        members().filter(MemberStatus::learner).map(MemberStatus::name).collect(Collectors.toSet());
    try {
      for (Scenario test : plan.scenarios()) {
        LearnerChecks.requireServed(test, learners);
      }
    } catch (ClusterException e) {
      throw RunRefusedException.because(e);
    }
  }

  private void requireMemberForEachApiServer(Plan plan) {
    long voters = members().filter(one -> !one.learner()).count();
    if (plan.scenarios().stream()
        .filter(PerMemberServers::in)
        .anyMatch(test -> test.apiServers().orElseThrow().count() > voters)) {
      throw new RunRefusedException(
          PerMemberServers.SETTING
              + " requires an endpoint for every voting member, but "
              + roles()
              + "; "
              + addEndpoints());
    }
  }

  /** If every member has an endpoint, a missing leader is an election, which the run waits for. */
  private Optional<Target> unreachable(Plan plan) {
    return plan.scenarios().stream()
        .map(Scenario::target)
        .filter(target -> !reaches(target) && (isPartial() || !target.equals(Target.LEADER)))
        .findFirst();
  }

  private boolean isPartial() {
    return cluster.statuses().size() < cluster.size();
  }

  private Optional<Target> reachableRole() {
    return Stream.of(Target.LEADER, Target.FOLLOWERS).filter(this::reaches).findFirst();
  }

  private boolean reaches(Target target) {
    return members()
        .anyMatch(one -> Target.selects(target, one.name(), one.leader(), one.learner()));
  }

  private Stream<MemberStatus> members() {
    return IntStream.range(0, cluster.names().size())
        .mapToObj(i -> cluster.statuses().get(i).named(cluster.names().get(i)));
  }

  private String roles() {
    return "the endpoints include only "
        + members()
            .map(one -> one.name() + " (" + role(one) + ")")
            .collect(Collectors.joining(", "));
  }

  private static String role(MemberStatus member) {
    if (member.learner()) {
      return "a learner";
    }
    return member.leader() ? "the leader" : "a follower";
  }

  /** Members often advertise localhost, so the advertised URLs are shown only if they differ. */
  private String addEndpoints() {
    List<String> urls =
        Stream.concat(
                cluster.urls().stream(),
                cluster.listed().stream()
                    .filter(member -> !cluster.names().contains(member.name()))
                    .flatMap(member -> member.endpoint().stream())
                    .map(Endpoint::uri))
            .map(URI::toString)
            .distinct()
            .toList();
    if (!isPartial()) {
      return "add a voting member to the cluster";
    }
    return urls.size() == cluster.size()
        ? "list every member: --endpoints " + String.join(",", urls)
        : "list the client URL of every member in --endpoints";
  }
}
