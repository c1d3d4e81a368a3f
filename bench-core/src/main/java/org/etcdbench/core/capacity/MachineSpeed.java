package org.etcdbench.core.capacity;

import com.google.common.math.Quantiles;
import com.google.common.math.Stats;
import java.util.List;
import org.etcdbench.core.result.CapacityEstimate;

/** How the speed of the machine varied during a search, as its reference load measured it. */
final class MachineSpeed {
  /** A normal distribution has 5% beyond this many standard deviations on either side. */
  private static final double Z = 1.645;

  private final List<Double> logs;

  MachineSpeed(List<Trial> trials) {
    logs = trials.stream().flatMap(trial -> trial.reference().stream()).map(Math::log).toList();
  }

  /** The logarithm of a trial's speed relative to the median speed; 0 if it was not measured. */
  double logRatio(Trial trial) {
    return trial
        .reference()
        .map(perSec -> Math.log(perSec) - Quantiles.median().compute(logs))
        .orElse(0.0);
  }

  /**
   * Adds the variation to an interval, as an independent error. More trials do not reduce it,
   * because a machine can stay at any of these speeds for a whole search.
   */
  CapacityEstimate widen(CapacityEstimate fitted) {
    double drift = logs.size() < 2 ? 0 : Z * Stats.of(logs).sampleStandardDeviation();
    double perSec = fitted.perSec();
    double below = Math.hypot(drift, Math.log(perSec / fitted.lowPerSec()));
    double above = Math.hypot(drift, Math.log(fitted.highPerSec() / perSec));
    return new CapacityEstimate(
        perSec,
        CapacityEstimate.round(perSec / Math.exp(below)),
        CapacityEstimate.round(perSec * Math.exp(above)));
  }
}
