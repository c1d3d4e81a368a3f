package org.etcdbench.core.capacity;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.core.result.TrialVerdict;
import org.jspecify.annotations.Nullable;

/**
 * The result of one trial.
 *
 * @param perSec the scheduled requests per second
 * @param overloaded whether the cluster could not keep up, which fails the trial immediately
 * @param lateness one entry per criterion
 * @param referencePerSec throughput of the adjacent reference load; null if not measured
 */
public record Trial(
    double perSec, boolean overloaded, List<Lateness> lateness, @Nullable Double referencePerSec) {
  public Trial {
    lateness = List.copyOf(lateness);
  }

  Optional<Double> reference() {
    return Optional.ofNullable(referencePerSec);
  }

  /** What this trial alone proves about its rate, allowing for chance. */
  public TrialVerdict verdict(List<Criterion> criteria) {
    return overloaded ? TrialVerdict.FAILS : TrialRule.verdict(criteria, lateness);
  }

  /**
   * Whether this trial met the targets. Unlike {@link #verdict}, it passes however narrowly it met
   * them, because a search leaves chance to its estimate.
   */
  public TrialVerdict outcome(List<Criterion> criteria) {
    boolean enough =
        IntStream.range(0, criteria.size())
            .allMatch(i -> lateness.get(i).requests() >= criteria.get(i).leastRequests());
    return enough && !missed(criteria) ? TrialVerdict.HOLDS : verdict(criteria);
  }

  /** The index of the criterion that is closest to being missed, or missed by the most. */
  public int worst(List<Criterion> criteria) {
    return IntStream.range(0, criteria.size())
        .boxed()
        .max(Comparator.comparingDouble(i -> lateness.get(i).excess(criteria.get(i))))
        .orElseThrow();
  }

  /** Whether more requests were late than a criterion allows, however narrowly. */
  boolean missed(List<Criterion> criteria) {
    return overloaded || excess(criteria) > 1;
  }

  /** The {@link Lateness#excess} of the worst criterion. */
  double excess(List<Criterion> criteria) {
    int worst = worst(criteria);
    return lateness.get(worst).excess(criteria.get(worst));
  }
}
