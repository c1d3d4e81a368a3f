package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.List;

/**
 * The latest results in a row on one side of the baseline. They may be the beginning of a gradual
 * change, which would widen the variation until no result stands out. Not thread-safe.
 */
final class Streak {
  /** Leaving out every single result that strays would narrow the variation. */
  private static final int RESULTS_OF_CHANGE = 2;

  private Level before;
  private final boolean worse;
  private final List<Observation> results = new ArrayList<>();
  private boolean beyondTolerance;

  /** Starts without results, after those of this level. */
  Streak(Level before, boolean worse) {
    this.before = before;
    this.worse = worse;
  }

  void add(Observation result, boolean exceedsTolerance) {
    results.add(result);
    beyondTolerance |= exceedsTolerance;
  }

  /** Lets the results so far count for this level after all. */
  void settle(Level level) {
    before = level;
  }

  /** The level as it was before the streak. */
  Level before() {
    return before;
  }

  boolean isWorse() {
    return worse;
  }

  boolean mayBeChange() {
    return beyondTolerance && results.size() >= RESULTS_OF_CHANGE;
  }

  Observation first() {
    return results.get(0);
  }

  /** At most this many of the latest results, oldest first. */
  List<Observation> last(int count) {
    return List.copyOf(results.subList(Math.max(0, results.size() - count), results.size()));
  }
}
