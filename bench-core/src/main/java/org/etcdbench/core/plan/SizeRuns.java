package org.etcdbench.core.plan;

import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.util.Require;

/**
 * The numbers of runs in a comparison of cluster sizes that spends its time on the headline.
 *
 * @param headline runs of each throughput test, 1..1000
 * @param others runs of every other test, 1..{@code headline}
 */
public record SizeRuns(int headline, int others) {

  /** Checks the bounds. */
  public SizeRuns {
    Require.inRange("size-runs.headline", headline, 1, RunGoal.MAX_RUNS);
    Require.inRange("size-runs.others", others, 1, headline);
  }
}
