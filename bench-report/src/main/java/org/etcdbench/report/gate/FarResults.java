package org.etcdbench.report.gate;

import com.google.common.math.Quantiles;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.report.stats.Sample;
import org.etcdbench.report.stats.StartSpread;

/**
 * Finds results that lie far from most others, in any order. It serves those that have too few
 * predecessors for a verdict of their own. The farthest are tested together, so that they cannot
 * mask each other (Rosner 1983).
 */
final class FarResults {
  /** The fewest results that can show where the others belong. */
  static final int MIN_KEPT = StartSpread.LEAST_RESULTS - 1;

  /** High, because leaving out a result that is only unlucky would raise false alarms. */
  private static final double MIN_DEVIATIONS = 8;

  /** Healthy invocations differ by up to 20%, even if a few happen to agree closely. */
  private static final double MIN_FACTOR = 1.25;

  private FarResults() {}

  /**
   * The far ones among as few of the first results as show any. They are fewer than a baseline, so
   * later results never outvote one that could already fail them.
   */
  static List<Observation> amongFirst(List<Observation> all, double tolerance) {
    return IntStream.rangeClosed(MIN_KEPT + 1, Math.min(all.size(), 2 * MIN_KEPT + 1))
        .mapToObj(count -> among(all.subList(0, count), tolerance))
        .filter(far -> !far.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Returns fewer than half of the results. */
  static List<Observation> among(List<Observation> all, double tolerance) {
    if (all.size() <= MIN_KEPT) {
      return List.of();
    }
    double median = Quantiles.median().compute(all.stream().map(Observation::level).toList());
    List<Observation> nearestFirst =
        all.stream()
            .sorted(Comparator.comparingDouble(one -> Math.abs(one.level() - median)))
            .toList();
    for (int kept = Math.max(MIN_KEPT, all.size() / 2 + 1); kept < all.size(); kept++) {
      Sample near =
          Sample.of(nearestFirst.stream().limit(kept).mapToDouble(Observation::level).toArray());
      double factor = Math.max(kept == MIN_KEPT ? LargeChanges.FACTOR : MIN_FACTOR, 1 + tolerance);
      double distance = Math.abs(nearestFirst.get(kept).level() - near.mean());
      if (distance > Math.max(Math.log(factor), MIN_DEVIATIONS * near.standardDeviation())) {
        return nearestFirst.subList(kept, all.size());
      }
    }
    return List.of();
  }
}
