package org.etcdbench.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.run.benchmark.InTurn;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.report.summary.ReliableResult;

/**
 * Decides how many runs the variants of a comparison get: those of the profile, or as many as fit
 * its time limit, but enough for a decision unless the user states either. The number never depends
 * on the measured ratios, so it does not bias their test.
 *
 * @param first the plan of the first variant, whose time limit applies to all of them together
 * @param required the runs to make even if the profile has fewer, or its time limit has passed
 */
record VariantRuns(Plan first, int variants, int required) {

  /** A built-in profile's runs and time limit are defaults; those in any other file are stated. */
  static VariantRuns of(Plan first, List<Experiment.Compare.Variant> variants) {
    boolean stated =
        variants.stream()
            .map(Experiment.Compare.Variant::profile)
            .anyMatch(
                profile ->
                    !profile.isBuiltIn()
                        || profile.sets(Settings.RUNS)
                        || profile.sets(Settings.MAX_TIME));
    return new VariantRuns(first, variants.size(), stated ? 0 : ReliableResult.MIN_RUNS);
  }

  /** Returns a variant's plan with the runs that are expected of it. */
  Plan expected(Plan plan) {
    return plan.withRuns(
        goal().map(this::fitting).orElseGet(() -> Math.max(required, plan.runs())));
  }

  private Optional<RunGoal> goal() {
    return first.source().runGoal();
  }

  private int fitting(RunGoal goal) {
    if (exceeds(goal)) {
      return required;
    }
    Duration one = Estimate.ofVariants(first.withRuns(1), variants);
    Duration later = Estimate.ofVariants(first.withRuns(2), variants).minus(one);
    return Math.max(required, RunSchedule.estimate(goal, one, later));
  }

  /** Whether the required runs alone are expected to take longer than the time limit. */
  private boolean exceeds(RunGoal goal) {
    return required > 0
        && Estimate.ofVariants(first.withRuns(required), variants).compareTo(goal.maxTime()) > 0;
  }

  /** Measures the {@linkplain #expected plans}, each in its own session. */
  List<Benchmark.End> run(List<Plan> plans, List<Session> sessions, RunnerListener listener) {
    int estimated = plans.get(0).runs();
    RunSchedule schedule =
        new RunSchedule(
            goal(),
            new RunSchedule.Bounds(0, required, estimated, estimated, RunGoal.MAX_RUNS),
            sessions.get(0).time());
    List<Benchmark> benchmarks = new ArrayList<>();
    for (int i = 0; i < plans.size(); i++) {
      Session session = sessions.get(i);
      benchmarks.add(new Benchmark(plans.get(i), i == 0 ? schedule.timing(session) : session));
    }
    if (goal().isEmpty()) {
      return InTurn.run(benchmarks);
    }
    listener.progress(
        "Adding runs for at most "
            + Durations.format(goal().orElseThrow().maxTime())
            + (required > 0 ? ", or longer if " + required + " runs need it" : ""));
    return InTurn.run(benchmarks, schedule.reportingTo(listener));
  }
}
