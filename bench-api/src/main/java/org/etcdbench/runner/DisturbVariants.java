package org.etcdbench.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.disturb.DisturbBenchmark;
import org.etcdbench.core.disturb.DisturbPlan;

/** Plans one event script for several interleaved configurations, validating each. */
record DisturbVariants(RunOptions options, ClusterFactory clusters, Consumer<String> progress) {

  /**
   * Plans all variants.
   *
   * @param each the experiment of a single configuration: a disturbance, or a run that sizes
   *     storage
   */
  Planner.Planned plan(List<Experiment.Compare.Variant> variants, Experiment each)
      throws ClusterException, InterruptedException {
    if (options.worker().isPresent()) {
      throw new RunRefusedException(
          "--worker cannot be used when comparing etcd versions or settings");
    }
    List<Job> jobs = new ArrayList<>();
    List<DisturbPlan> scripts = new ArrayList<>();
    Set<String> warnings = new LinkedHashSet<>();
    Duration expected = Duration.ZERO;
    for (Experiment.Compare.Variant variant : variants) {
      RunOptions own = options.with(variant.profile(), variant.site(), options.results());
      Planner.Planned alone = new Planner(own, Optional.empty(), clusters, progress).plan(each);
      Job job = alone.jobs().get(0);
      jobs.add(new Job(job.name() + "-" + variant.name(), job.plan(), job.site()));
      scripts.add(
          new DisturbPlanner(
                  LocalEtcd.of(job.site()).orElseThrow(),
                  job.site(),
                  clusters,
                  options.environment(),
                  progress,
                  warnings::add)
              .plan(job.plan(), each));
      warnings.addAll(alone.preview().warnings());
      expected = expected.plus(alone.preview().expected());
    }
    requireComparable(scripts);
    return new Planner.Planned(
        jobs,
        new RunPreview(
            jobs.stream().map(Job::plan).toList(), expected, List.of(), List.copyOf(warnings)),
        List.of(),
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
