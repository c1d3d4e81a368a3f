package org.etcdbench.runner;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.Fingerprint;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.RepeatedBenchmark;
import org.etcdbench.core.scenario.Scenario;

/** Refuses to add runs that would not be comparable with those of a stored result. */
record ResumeCheck(Resumption resumed) {

  boolean coversStoredTests(Plan plan) {
    return plan.scenarios()
        .containsAll(
            resumed.stored().scenarios().stream()
                .map(ScenarioResult::scenario)
                .filter(test -> !test.partOfAnother())
                .toList());
  }

  /**
   * Checks the tests.
   *
   * @param stored the plan of the stored profile and overrides
   */
  void requireSameTests(Plan stored, Plan asked) {
    if (!coversStoredTests(stored)) {
      throw resumed.refusal(
          "its stored profile does not produce the tests that it contains; start a new run");
    }
    if (addsCustomCode(asked)) {
      throw resumed.refusal("it has no runs of this custom code; start a new run");
    }
    if (!whatIsMeasured(stored).equals(whatIsMeasured(asked))) {
      throw resumed.refusal(
          "the given profile or options change its tests; remove the profile argument and options such as -p, or start a new run");
    }
    if (asked.etcdArgs().stream().anyMatch(arg -> arg.contains(Secrets.HIDDEN))) {
      throw resumed.refusal("its etcd.args contain a secret that was not stored; start a new run");
    }
  }

  /** A result stores no code, so only its rows show which custom tests it had. */
  private boolean addsCustomCode(Plan asked) {
    List<Scenario> measured =
        resumed.stored().scenarios().stream().map(ScenarioResult::scenario).toList();
    return resumed.stored().status() == BenchResult.Status.COMPLETE
        && asked.scenarios().stream().anyMatch(test -> test.custom() && !measured.contains(test));
  }

  private static List<Object> whatIsMeasured(Plan plan) {
    return List.of(
        plan.source().name(),
        plan.scenarios(),
        plan.etcdArgs(),
        plan.etcdEnv(),
        plan.machine(),
        plan.freshMembers(),
        plan.maxErrorPct(),
        plan.iterationLimit(),
        plan.observe().metrics());
  }

  /**
   * Checks the binary by its content, so that it may have moved. Returns a warning if only its
   * version and commit could be checked.
   */
  Optional<String> requireSameEtcd(EtcdBinary etcd, Optional<String> gitSha) {
    Environment stored = resumed.stored().environment();
    requireVersion(etcd.version(), "; use --etcd or --etcd-version to select that version");
    Optional<String> then = stored.setup().flatMap(MemberSetup::build);
    Optional<String> now = LocalEtcd.build(etcd);
    boolean comparable = then.isPresent() && now.isPresent();
    boolean otherCommit = stored.etcdCommit().isPresent() && !stored.etcdCommit().equals(gitSha);
    if (comparable ? !then.equals(now) : otherCommit) {
      throw resumed.refusal(
          "it was measured with another etcd binary ("
              + then.or(() -> stored.etcdCommit().map("Git SHA "::concat)).orElseThrow()
              + ") than "
              + etcd.path()
              + "; name the original with --etcd, or start a new run");
    }
    return Optional.of(
            "No checksum shows that the earlier runs used the same etcd binary ("
                + stored.etcdOrigin()
                + "); if it was a different build, stop and select it with --etcd")
        .filter(warning -> !comparable);
  }

  /** Checks what is known only once the clusters are prepared, such as the content of an image. */
  void requireSameSetup(MemberSetup now) {
    Optional<MemberSetup> stored = resumed.stored().environment().setup();
    Optional<String> build = stored.flatMap(MemberSetup::build);
    if (build.isPresent() && now.build().isPresent() && !build.equals(now.build())) {
      throw resumed.refusal(
          "it was measured with another build of etcd ("
              + build.get()
              + "); select that binary or image, or start a new run");
    }
    List<String> settings = stored.map(MemberSetup::settings).orElse(null);
    if (settings != null && now.settings() != null && !settings.equals(now.settings())) {
      throw resumed.refusal(
          "its members had the flags and variables "
              + settings
              + ", not "
              + now.settings()
              + "; restore those, or start a new run");
    }
  }

  void requireSameMembers(ExistingMembers existing) {
    List<ClusterSnapshot> snapshots =
        resumed.stored().scenarios().stream()
            .flatMap(row -> row.runs().stream())
            .map(RunResult::before)
            .toList();
    Set<String> stored =
        snapshots.stream()
            .flatMap(cluster -> cluster.members().stream())
            .filter(MemberStatus::answered)
            .map(MemberStatus::id)
            .collect(Collectors.toSet());
    if (!stored.equals(
        existing.statuses().stream().map(MemberStatus::id).collect(Collectors.toSet()))) {
      throw resumed.refusal(
          "--endpoints names other members; it was measured on "
              + resumed.stored().environment().cluster());
    }
    Set<String> listed =
        existing.listed().stream().map(ListedMember::id).collect(Collectors.toSet());
    if (!snapshots.stream()
        .flatMap(cluster -> cluster.answered().stream())
        .map(MemberStatus::id)
        .allMatch(listed::contains)) {
      throw resumed.refusal("a member has left the cluster since; start a new run");
    }
    requireVersion(
        existing.statuses().stream()
            .map(MemberStatus::version)
            .distinct()
            .sorted()
            .collect(Collectors.joining(",")),
        "; start a new run");
  }

  private void requireVersion(String version, String advice) {
    String stored = resumed.stored().environment().etcdVersion();
    if (!version.equals(stored)) {
      throw resumed.refusal("it was measured with etcd " + stored + ", not " + version + advice);
    }
  }

  /** Checks what is known only once the clusters are prepared, such as the CPU limits. */
  void requireSameEnvironment(Job job, Session session) {
    String cluster = resumed.stored().environment().cluster();
    Optional<String> sameMembers =
        switch (job.site().kind()) {
          // the version in an image is unknown until a member runs, so the image must be the same
          case DOCKER -> Optional.of("add the same --image or --etcd-version");
          case SSH -> Optional.of("use the same hosts and options");
          case LOCAL, EXISTING, NONE -> Optional.empty();
        };
    if (sameMembers.isPresent() && !cluster.startsWith(session.clusters().describe())) {
      throw resumed.refusal("it was measured on " + cluster + "; " + sameMembers.get());
    }
    List<Fingerprint.Mismatch> mismatches =
        RepeatedBenchmark.mismatches(resumed.stored(), job.plan(), session);
    if (!mismatches.isEmpty()) {
      throw resumed.refusal(
          "the environment differs ("
              + mismatches.stream()
                  .map(one -> one.name() + " was " + one.value() + ", is now " + one.other())
                  .collect(Collectors.joining("; "))
              + "); use the same machine, user and --work-dir, or start a new run");
    }
  }
}
