package org.etcdbench.core.capacity;

import java.util.ArrayList;
import java.util.List;

/**
 * The combined results of all trials at one rate.
 *
 * @param perSec requests per second
 * @param overloads the number of trials that overloaded the cluster
 * @param lateness one entry per criterion, excluding overloaded trials
 */
public record RateEvidence(double perSec, int trials, int overloads, List<Lateness> lateness) {
  public RateEvidence {
    lateness = List.copyOf(lateness);
  }

  static RateEvidence of(Trial trial) {
    return new RateEvidence(
        trial.perSec(),
        1,
        trial.overloaded() ? 1 : 0,
        trial.overloaded()
            ? trial.lateness().stream().map(seen -> Lateness.NONE).toList()
            : trial.lateness());
  }

  RateEvidence plus(RateEvidence other) {
    List<Lateness> sum = new ArrayList<>();
    for (int i = 0; i < lateness.size(); i++) {
      sum.add(lateness.get(i).plus(other.lateness.get(i)));
    }
    return new RateEvidence(perSec, trials + other.trials, overloads + other.overloads, sum);
  }

  /** Whether most trials overloaded the cluster; a single overload may be chance. */
  boolean overloaded() {
    return overloads * 2 > trials;
  }

  /** Returns the total seconds at this rate, excluding overloaded trials. */
  public double seconds() {
    return lateness.stream().mapToDouble(Lateness::seconds).max().orElse(0);
  }
}
