package org.etcdbench.runner;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.core.disturb.ScriptKind;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.setting.RunKind;
import org.etcdbench.core.scenario.setting.Settings;
import org.jspecify.annotations.Nullable;

/** What to measure. Each kind has a row in the contract test of entry points and guards. */
public sealed interface Experiment {

  /** Refuses options that this kind of experiment cannot use, before any member is contacted. */
  void check(RunOptions options);

  /** Creates the jobs, their announcement, and the code that runs them. */
  Planned plan(Planning planning) throws ClusterException, InterruptedException;

  /** The kinds of run that it makes of a plan, which decide the settings that apply. */
  Set<RunKind> kinds(Plan plan);

  /** When to stop adding runs; empty if the profile decides. */
  default Optional<RunGoal> goal() {
    return Optional.empty();
  }

  /** The result to continue. */
  default Optional<Resumption> resumed() {
    return Optional.empty();
  }

  /** The configurations that take turns, each with its own result; empty for only the profile. */
  default List<Compare.Variant> variants() {
    return List.of();
  }

  /** Whether its planner sizes the existing keys that tests read, so that they may be read. */
  default boolean sizesExistingKeys() {
    return false;
  }

  /** Runs the tests of the profile. */
  record Run(Optional<RunGoal> goal, Optional<Resumption> resumed) implements Experiment {

    /** A new result with the profile's number of runs. */
    public Run() {
      this(Optional.empty(), Optional.empty());
    }

    /** Whether it is a new result with the profile's number of runs. */
    public boolean fixed() {
      return goal.isEmpty() && resumed.isEmpty();
    }

    @Override
    public void check(RunOptions options) {}

    @Override
    public Planned plan(Planning planning) throws ClusterException, InterruptedException {
      return new RunPlanner(this, planning).plan();
    }

    @Override
    public Set<RunKind> kinds(Plan plan) {
      if (ScriptKind.ofRun(plan).isPresent()) {
        return Set.of(RunKind.EVENTS);
      }
      return goal.or(plan.source()::runGoal)
          .map(end -> Set.of(end.targetPct().isPresent() ? RunKind.PRECISION : RunKind.TIME_LIMIT))
          .orElse(Set.of());
    }

    @Override
    public boolean sizesExistingKeys() {
      return true;
    }
  }

  /**
   * Searches for the highest rate that meets the profile's targets.
   *
   * @param atLeastPerSec the one rate to check; null to search
   * @param maxPerSec the highest rate to send; null for no limit
   */
  record Capacity(Effort effort, @Nullable Double atLeastPerSec, @Nullable Double maxPerSec)
      implements Experiment {

    @Override
    public void check(RunOptions options) {
      if (!options.site().managed() && atLeastPerSec == null && maxPerSec == null) {
        throw new RunRefusedException(
            "specify the maximum rate for an existing cluster, such as --max-rate 2000: a search raises the load until the cluster slows down, which also affects its other clients");
      }
    }

    @Override
    public Planned plan(Planning planning) throws InterruptedException {
      return new CapacityPlanner(this).plan(planning);
    }

    @Override
    public Set<RunKind> kinds(Plan plan) {
      return Set.of(RunKind.CAPACITY);
    }
  }

  /** Applies the profile's events to managed members under load. */
  record Disturb(boolean allowQuorumLoss, List<Compare.Variant> variants) implements Experiment {

    public Disturb {
      variants = List.copyOf(variants);
    }

    @Override
    public void check(RunOptions options) {
      if (!options.site().managed()) {
        throw new RunRefusedException(
            "events cannot be applied to an existing cluster; use --observe to measure the impact on clients while you change it yourself");
      }
    }

    @Override
    public Planned plan(Planning planning) throws ClusterException, InterruptedException {
      return variants.isEmpty()
          ? planner(planning).plan()
          : new DisturbVariants(planning, new Disturb(allowQuorumLoss, List.of()), this::planner)
              .plan();
    }

    private DisturbPlanner planner(Planning planning) {
      return new DisturbPlanner(planning, ScriptKind.IMPACT, allowQuorumLoss);
    }

    @Override
    public Set<RunKind> kinds(Plan plan) {
      return Set.of(RunKind.EVENTS);
    }
  }

  /** Puts a load on an existing cluster while its operator changes it. */
  record Observe(Duration length) implements Experiment {

    @Override
    public void check(RunOptions options) {
      if (options.profile().sets(Settings.RUNS)) {
        throw new RunRefusedException(
            "an observation cannot be repeated, because you make the changes; remove runs, and observe for longer instead");
      }
      if (options.site().managed()) {
        throw new RunRefusedException(
            "--observe requires an existing cluster; specify --endpoints");
      }
    }

    @Override
    public Planned plan(Planning planning) throws InterruptedException {
      return new ObservePlanner(length).plan(planning);
    }

    @Override
    public Set<RunKind> kinds(Plan plan) {
      return Set.of(RunKind.OBSERVATION);
    }
  }

  /** Runs the same tests on several managed clusters, which take turns. */
  record Compare(List<Variant> variants) implements Experiment {

    @Override
    public void check(RunOptions options) {
      if (!options.site().managed()) {
        throw new RunRefusedException(
            "comparing etcd versions or settings requires managed members; remove --endpoints");
      }
    }

    @Override
    public Planned plan(Planning planning) throws ClusterException, InterruptedException {
      return new ComparePlanner(variants, planning).plan();
    }

    @Override
    public Set<RunKind> kinds(Plan plan) {
      if (ScriptKind.ofRun(plan).isPresent()) {
        return Set.of(RunKind.EVENTS);
      }
      return plan.source().runGoal().isPresent()
          ? Set.of(RunKind.COMPARISON, RunKind.TIME_LIMIT)
          : Set.of(RunKind.COMPARISON);
    }

    /**
     * One of the clusters.
     *
     * @param name is appended to the name of its result
     */
    public record Variant(String name, RunProfile profile, Site site) {}
  }
}
