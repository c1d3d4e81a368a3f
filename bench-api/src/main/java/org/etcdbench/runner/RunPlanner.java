package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.core.disturb.ScriptKind;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.setting.Settings;

/** Plans the tests of a profile for one result. */
record RunPlanner(Experiment.Run given, Planning planning) {

  Planned plan() throws ClusterException, InterruptedException {
    RunOptions options = planning.options();
    boolean gentle = isGentle();
    Plan plan = planOf(planning.profile(), gentle);
    Experiment.Run asked =
        given.fixed() ? new Experiment.Run(plan.source().runGoal(), Optional.empty()) : given;
    if (ScriptKind.ofRun(plan).isPresent()) {
      if (!asked.fixed() || plan.forked() || options.ownTests().isPresent()) {
        throw new RunRefusedException(
            "a profile with events and db-size cannot be used with --precision, --max-time, --resume, forks or custom operations; use runs");
      }
      return DisturbPlanner.ofStorage(planning).plan();
    }
    requireNoEvents(plan);
    if (!asked.fixed()) {
      return repeated(asked, plan, gentle);
    }
    if (plan.forked() && planning.existing().isPresent()) {
      throw new RunRefusedException(
          "forks require managed members; with --endpoints, use runs instead");
    }
    if (plan.forked() && options.forkCommand().isEmpty()) {
      throw new RunRefusedException(
          "forks are available only on the command line; set runs instead");
    }

    return announced(
        Job.ofRun(plan, options.site(), Optional.empty(), gentle),
        List.of(),
        (sessions, listener) -> List.of(benchmark(plan, sessions.get(0)).run()));
  }

  static void requireNoEvents(Plan plan) {
    if (!plan.source().script().isEmpty()) {
      throw new RunRefusedException(
          "this profile contains events; replace run with disturb in the command");
    }
  }

  private Benchmark benchmark(Plan plan, Session session) {
    return Fork.of(planning.options().environment())
        .map(fork -> fork.benchmark(plan, session))
        .orElseGet(() -> new Benchmark(plan, session));
  }

  /** Whether to use the gentle load. A resumed result stores that load as ordinary overrides. */
  private boolean isGentle() {
    if (planning.existing().isEmpty()) {
      return false;
    }
    RunProfile profile = planning.profile();
    return given.resumed().isPresent()
        ? GentleLoad.isStored(profile)
            && new ResumeCheck(given.resumed().get()).coversStoredTests(planOf(profile, true))
        : planning.existing().orElseThrow().safety().gentle() && !GentleLoad.isStated(profile);
  }

  private Plan planOf(RunProfile profile, boolean gentle) {
    if (!gentle) {
      return planning.read(profile);
    }
    int members = planning.existing().orElseThrow().size();
    return planning.withOwnTests(
        GentleLoad.plan(profile.without(Settings.RATE), members, planning.names()));
  }

  private Planned repeated(Experiment.Run asked, Plan plan, boolean gentle)
      throws ClusterException, InterruptedException {
    RunOptions options = planning.options();
    if (plan.forked() || options.worker().isPresent()) {
      throw new RunRefusedException(
          "--precision, --max-time and --resume require a single process; use runs instead of forks or workers");
    }
    List<String> warnings = new ArrayList<>();
    if (asked.resumed().isPresent()) {
      Resumption resumed = asked.resumed().get();
      ResumeCheck check = new ResumeCheck(resumed);
      planning.existing().ifPresent(check::requireSameMembers);
      check.requireSameTests(
          planOf(planning.sized(resumed.withStoredOverrides(resumed.profile())), gentle), plan);
      Optional<LocalEtcd> etcd = options.site().processEtcd();
      if (etcd.isPresent() && !plan.drivers().contains(DriverKind.LOOPBACK)) {
        Optional<EtcdBinary> file =
            planning.clusters().planned(etcd.get(), plan, planning.progress()).file();
        if (file.isPresent()) {
          check
              .requireSameEtcd(file.get(), Provenance.gitSha(file.get(), options))
              .ifPresent(warnings::add);
        }
      }
    }
    RepetitionPlanner planner =
        new RepetitionPlanner(
            asked, planning.profile(), of -> planOf(of, gentle), planning.existing().isPresent());
    warnings.addAll(planner.warnings());

    return announced(
        Job.ofRun(planner.added(), options.site(), asked.resumed(), gentle),
        warnings,
        (sessions, listener) -> List.of(planner.run(sessions.get(0), listener)));
  }

  private Planned announced(Job job, List<String> warnings, Planned.Body body)
      throws ClusterException, InterruptedException {
    Optional<ExistingMembers> existing = planning.existing();
    return planning.checked(
        existing.isPresent()
            ? new ExistingRunPlanner(planning, existing.get()).plan(job, warnings, body)
            : Planned.managed(List.of(job), Estimate.of(job.plan()), warnings, body));
  }
}
