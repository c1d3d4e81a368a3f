package org.etcdbench.runner;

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
      RunOptions changed = options.with(variant.profile(), variant.site(), options.results());
      Planning own = new Planning(each, changed, planning.clusters(), planning.progress());
      Planned alone = each.plan(own);
      Job job = alone.jobs().get(0);
      jobs.add(new Job(job.name() + "-" + variant.name(), job.plan(), job.site()));
      scripts.add(planner.apply(own).check(job.plan(), warnings::add));
      warnings.addAll(alone.warnings());
      expected = expected.plus(alone.expected());
    }
    requireComparable(scripts);
    return Planned.managed(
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
