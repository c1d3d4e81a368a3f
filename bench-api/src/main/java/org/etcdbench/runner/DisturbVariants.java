package org.etcdbench.runner;

import com.google.common.math.IntMath;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.disturb.DisturbBenchmark;
import org.etcdbench.core.disturb.DisturbPlan;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.report.disturb.DisturbComparison;
import org.etcdbench.report.disturb.StorageComparison;
import org.etcdbench.report.summary.ReliableResult;

/**
 * Plans one event script for several interleaved configurations, validating each.
 *
 * @param each the experiment of a single configuration: a disturbance, or a run that sizes storage
 * @param planner the planner of that experiment's script
 */
record DisturbVariants(
    Planning planning, Experiment each, Function<Planning, DisturbPlanner> planner) {

  Planned plan() throws ClusterException, InterruptedException {
    RunOptions options = planning.options();
    if (options.worker().isPresent()) {
      throw new RunRefusedException(
          "--worker cannot be used when comparing etcd versions or settings");
    }
    List<Job> jobs = new ArrayList<>();
    List<DisturbPlan> scripts = new ArrayList<>();
    Set<String> warnings = new LinkedHashSet<>();
    Duration expected = Duration.ZERO;
    for (Experiment.Compare.Variant variant : planning.experiment().variants()) {
      RunOptions changed =
          options.with(withEnoughRuns(variant.profile()), variant.site(), options.results());
      Planning own = new Planning(each, changed, planning.clusters(), planning.progress());
      Planned alone = each.plan(own);
      Job job = alone.jobs().get(0);
      jobs.add(new Job(job.name() + "-" + variant.name(), job.plan(), job.site()));
      scripts.add(planner.apply(own).check(job.plan(), warnings::add));
      warnings.addAll(alone.warnings());
      expected = expected.plus(alone.expected());
    }
    requireComparable(scripts);
    Planned planned =
        Planned.managed(
            jobs,
            expected,
            List.copyOf(warnings),
            (sessions, listener) ->
                DisturbBenchmark.inTurn(
                    IntStream.range(0, scripts.size())
                        .mapToObj(
                            i ->
                                new DisturbBenchmark(
                                    scripts.get(i), sessions.get(i), listener.events()))
                        .toList()));
    return new RequestWarnings(planning.experiment(), options).addTo(planned);
  }

  /** Only an override states the runs of a script, which ignores forks and a file's runs. */
  private RunProfile withEnoughRuns(RunProfile profile) {
    if (profile.sets(Settings.RUNS)) {
      return profile;
    }
    Plan plan = planning.read(profile);
    return profile.without(Settings.FORKS).with(Settings.RUNS, runsToDecide(plan));
  }

  private int runsToDecide(Plan plan) {
    // a run applies the script once to each database
    int databases = DisturbPlan.byDatabase(plan).size();
    if (each instanceof Experiment.Run) {
      return IntMath.divide(StorageComparison.PAIRS_ADVISED, databases, RoundingMode.CEILING);
    }
    long watches =
        HostPlanner.events(plan).filter(event -> event.action() == Action.LAGGING_WATCH).count();
    int needed =
        DisturbComparison.runsNeeded(
            databases * plan.source().script().size(),
            databases * (int) watches,
            planning.experiment().variants().size());
    return Math.max(ReliableResult.MIN_RUNS, needed);
  }

  /** The sizes must be equal because all configurations share the CPU limits of the first. */
  private static void requireComparable(List<DisturbPlan> scripts) {
    if (scripts.stream()
            .map(
                one ->
                    List.of(one.script(), one.runs(), one.plan().sizes(), one.byDatabase().size()))
            .distinct()
            .count()
        > 1) {
      throw new RunRefusedException(
          "the compared configurations must have the same events, runs, number of members and number of databases; run each separately instead");
    }
  }
}
