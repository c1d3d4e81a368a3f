package org.etcdbench.report.gate;

import com.google.common.math.Quantiles;
import java.util.ArrayList;
import java.util.List;

/**
 * A regression of one metric that has not ended. Noise can hide it from the test of a single
 * result, so a later result continues it unless that is nearer to the baseline. Not thread-safe.
 */
final class Loss {
  /** So many results make a loss more than a false alarm, and so many in a row then end it. */
  private static final int LASTING_RESULTS = 3;

  /** The size comes from the latest results, so that it follows a partial recovery. */
  private static final int RESULTS_OF_SIZE = 5;

  private final List<Observation> results = new ArrayList<>();

  /** The logarithm of the factor by which each result was worse than the baseline. */
  private final List<Double> sizes = new ArrayList<>();

  private int recoveredInARow;

  Loss(Observation first, double size) {
    add(first, size);
  }

  /** Adds a result that was worse than the baseline by this logarithm of a factor. */
  void add(Observation result, double size) {
    results.add(result);
    sizes.add(size);
    recoveredInARow = 0;
  }

  /** Whether a result that is worse by this logarithm is nearer to the loss than to no loss. */
  boolean isContinuedBy(double size) {
    List<Double> latest = sizes.subList(Math.max(0, sizes.size() - RESULTS_OF_SIZE), sizes.size());
    return size > Quantiles.median().compute(latest) / 2;
  }

  /** Counts a result that does not continue the loss. */
  void addRecovered() {
    recoveredInARow++;
  }

  boolean hasEnded() {
    return recoveredInARow >= (isLasting() ? LASTING_RESULTS : 1);
  }

  boolean isLasting() {
    return results.size() >= LASTING_RESULTS;
  }

  /** The results that showed it, oldest first. */
  List<Observation> results() {
    return List.copyOf(results);
  }
}
