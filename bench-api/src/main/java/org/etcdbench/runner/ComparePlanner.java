package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.disturb.ScriptKind;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;

/** Plans the same tests for several configurations, each with its own result. */
record ComparePlanner(List<Experiment.Compare.Variant> variants, Planning planning) {

  Planned plan() throws ClusterException, InterruptedException {
    Plan stated = planning.read(variants.get(0).profile());
    if (ScriptKind.ofRun(stated).isPresent()) {
      if (stated.source().runGoal().isPresent()) {
        throw new RunRefusedException(
            "a profile with events and db-size cannot be used with --max-time; use runs");
      }
      return new DisturbVariants(planning, new Experiment.Run(), DisturbPlanner::ofStorage).plan();
    }
    VariantRuns runs = VariantRuns.of(stated, variants);
    List<Job> jobs = new ArrayList<>();
    for (Experiment.Compare.Variant variant : variants) {
      Plan plan = runs.expected(planning.read(variant.profile()));
      RunPlanner.requireNoEvents(plan);
      Job job = Job.ofVariant(plan.source().name() + "-" + variant.name(), plan, variant.site());
      Optional<String> competing = new UncheckedTargets(plan).sideBySide();
      if (job.sideBySide() && competing.isPresent()) {
        throw new RunRefusedException(competing.get());
      }
      jobs.add(job);
    }

    List<Plan> plans = jobs.stream().map(Job::plan).toList();
    requireComparable(plans);
    return planning.checked(
        Planned.managed(
            jobs,
            Estimate.ofVariants(plans.get(0), plans.size()),
            List.of(),
            (sessions, listener) -> runs.run(plans, sessions, listener)));
  }

  private void requireComparable(List<Plan> plans) {
    Plan first = plans.get(0);
    if (first.drivers().contains(DriverKind.LOOPBACK)) {
      throw new RunRefusedException(
          "the loopback driver sends no requests to etcd, so it cannot compare etcd versions or settings");
    }
    if (first.forked() || planning.options().worker().isPresent()) {
      throw new RunRefusedException(
          "comparing etcd versions or settings requires a single process; use runs instead of forks or workers");
    }
    if (!plans.stream().allMatch(plan -> ids(plan).equals(ids(first)))) {
      throw new RunRefusedException(
          "the compared configurations must run the same tests; to compare different tests, pass several values to -p, such as -p "
              + ListAdvice.of(
                  variants.get(0).profile(), first, variants.get(variants.size() - 1).profile()));
    }
  }

  private static List<String> ids(Plan plan) {
    return plan.scenarios().stream().map(Scenario::id).toList();
  }
}
