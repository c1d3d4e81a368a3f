package org.etcdbench.core.capacity;

import java.util.ArrayList;
import java.util.List;

/**
 * All that was seen at one rate.
 *
 * @param perSec requests per second
 * @param trials how often it was tried
 * @param overloads how often the cluster fell behind for good
 * @param lateness for each criterion, over the other trials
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

  /** Whether it fell behind more often than not: once may be an accident. */
  boolean overloaded() {
    return overloads * 2 > trials;
  }

  /** How long it was held without falling behind, in seconds. */
  public double seconds() {
    return lateness.stream().mapToDouble(Lateness::seconds).max().orElse(0);
  }
}
