package org.etcdbench.core.result;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.List;
import org.etcdbench.core.result.histogram.Histograms;

/**
 * Bounds the deviation from Little's law that window boundaries can cause. A request in flight when
 * a window opens counts in full, and one in flight when it closes does not count. The two errors
 * usually cancel, but not if a boundary falls in a stall. Short windows amplify the difference.
 *
 * <p>By renewal theory, the age of an in-flight request has the moments E[S²] / 2E[S] and E[S³] /
 * 3E[S], where S is the latency. Clients wait for the same sync or leader, so their ages are
 * treated as fully correlated. Because rare stalls are not normally distributed, the bound is three
 * standard errors plus the longest request. It is capped at the sum of each window's longest
 * request.
 */
final class WindowEdges {
  private static final double STANDARD_ERRORS = 3;

  private double windowNs;
  private double maxDeviationNs;
  private double longestNs;
  private int windows;
  private double sum;
  private double squares;
  private double cubes;

  private WindowEdges() {}

  /** Returns the bound as a percentage of the client count; 0 if nothing was measured. */
  static double maxDeviationPct(List<IterationResult> measured) {
    WindowEdges edges = new WindowEdges();
    measured.forEach(edges::add);
    return edges.pct();
  }

  private void add(IterationResult iteration) {
    double longest = 0;
    for (OutcomeResult outcome : iteration.outcomes()) {
      longest = Math.max(longest, (double) outcome.response().maxNs());
      Histograms.forEachBucket(outcome.response().histogram(), this::addBucket);
    }
    windows++;
    windowNs += iteration.windowNs();
    maxDeviationNs += longest;
    longestNs = Math.max(longestNs, longest);
  }

  private void addBucket(double ns, double count) {
    sum += count * ns;
    squares += count * ns * ns;
    cubes += count * ns * ns * ns;
  }

  private double pct() {
    if (windowNs == 0 || sum == 0) {
      return 0;
    }
    double meanAge = squares / (2 * sum);
    double variance = Math.max(0, cubes / (3 * sum) - meanAge * meanAge);
    // Each window has two boundaries.
    double chanceNs = STANDARD_ERRORS * Math.sqrt(2 * windows * variance) + longestNs;
    return PERCENT * Math.min(chanceNs, maxDeviationNs) / windowNs;
  }
}
