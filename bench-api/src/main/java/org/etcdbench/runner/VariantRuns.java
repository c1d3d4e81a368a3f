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

/**
 * Decides how many runs the variants of a comparison get: those of the profile, or as many as fit
 * its time limit. The number never depends on the measured ratios, so it does not bias their test.
 *
 * @param first the plan of the first variant, whose time limit applies to all of them together
 */
record VariantRuns(Plan first, int variants) {

  /** Returns a variant's plan with the runs that are expected of it. */
  Plan expected(Plan plan) {
    return goal().map(goal -> plan.withRuns(fitting(goal))).orElseGet(plan::withoutSizeRuns);
  }

  private Optional<RunGoal> goal() {
    return first.source().runGoal();
  }

  private int fitting(RunGoal goal) {
    Duration one = Estimate.ofVariants(first.withRuns(1), variants);
    return RunSchedule.estimate(
        goal, one, Estimate.ofVariants(first.withRuns(2), variants).minus(one));
  }

  /** Measures the {@linkplain #expected plans}, each in its own session. */
  List<Benchmark.End> run(List<Plan> plans, List<Session> sessions, RunnerListener listener) {
    int estimated = plans.get(0).runs();
    RunSchedule schedule =
        new RunSchedule(
            goal(),
            new RunSchedule.Bounds(0, estimated, estimated, RunGoal.MAX_RUNS),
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
        "Adding runs for at most " + Durations.format(goal().orElseThrow().maxTime()));
    return InTurn.run(benchmarks, schedule.reportingTo(listener));
  }
}
