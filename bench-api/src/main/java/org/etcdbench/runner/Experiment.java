package org.etcdbench.runner;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.core.result.RunGoal;
import org.jspecify.annotations.Nullable;

/** What to measure. Each kind has a row in the contract test of entry points and guards. */
public sealed interface Experiment {

  /**
   * Runs the tests of the profile.
   *
   * @param goal when to stop adding runs; empty for the profile's number of runs
   * @param resumed the result to continue
   */
  record Run(Optional<RunGoal> goal, Optional<Resumption> resumed) implements Experiment {

    /** A new result with the profile's number of runs. */
    public Run() {
      this(Optional.empty(), Optional.empty());
    }

    /** Whether it is a new result with the profile's number of runs. */
    public boolean fixed() {
      return goal.isEmpty() && resumed.isEmpty();
    }
  }

  /**
   * Searches for the highest rate that meets the profile's targets.
   *
   * @param atLeastPerSec the one rate to check; null to search
   * @param maxPerSec the highest rate to send; null for no limit
   */
  record Capacity(Effort effort, @Nullable Double atLeastPerSec, @Nullable Double maxPerSec)
      implements Experiment {}

  /**
   * Applies the profile's events to managed members under load.
   *
   * @param variants configurations that take turns, each with its own result; empty for only the
   *     profile
   */
  record Disturb(boolean allowQuorumLoss, List<Compare.Variant> variants) implements Experiment {

    public Disturb {
      variants = List.copyOf(variants);
    }
  }

  /** Puts a load on an existing cluster while its operator changes it. */
  record Observe(Duration length) implements Experiment {}

  /** Runs the same tests on several managed clusters, which take turns. */
  record Compare(List<Variant> variants) implements Experiment {

    /**
     * One of the clusters.
     *
     * @param name is appended to the name of its result
     */
    public record Variant(String name, RunProfile profile, Site site) {}
  }
}
