package org.etcdbench.core.capacity;

import com.google.common.math.Quantiles;
import com.google.common.math.Stats;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.result.CapacityEstimate;

/** How the speed of the machine varied during a search, as its reference load measured it. */
final class MachineSpeed {
  /** A normal distribution has 5% beyond this many standard deviations on either side. */
  private static final double Z = 1.645;

  /** Changes of speed that last for less than one of this many parts of a search average out. */
  private static final int PARTS = 7;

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

  private double lastingDeviation() {
    int window = Math.max(1, logs.size() / PARTS);
    double[] means =
        IntStream.rangeClosed(window, logs.size())
            .mapToDouble(end -> Stats.meanOf(logs.subList(end - window, end)))
            .toArray();
    return Stats.of(means).sampleStandardDeviation();
  }

  /**
   * Adds the variation to an interval, as an independent error. It is not divided by the number of
   * trials, because a machine can stay at any of these speeds for a whole search.
   */
  CapacityEstimate widen(CapacityEstimate fitted) {
    double drift = logs.size() < 2 ? 0 : Z * lastingDeviation();
    double perSec = fitted.perSec();
    double below = Math.hypot(drift, Math.log(perSec / fitted.lowPerSec()));
    double above = Math.hypot(drift, Math.log(fitted.highPerSec() / perSec));
    return new CapacityEstimate(
        perSec,
        CapacityEstimate.round(perSec / Math.exp(below)),
        CapacityEstimate.round(perSec * Math.exp(above)));
  }
}
