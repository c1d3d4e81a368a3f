package org.etcdbench.core.run.scenario;

import java.util.List;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.run.steady.SteadySeries;
import org.etcdbench.core.scenario.Outcome;

/** Converts consecutive measurement windows to a per-second series. */
final class PerSecondSeries {
  private static final long NS_PER_S = 1_000_000_000L;

  private PerSecondSeries() {}

  /** Concatenates the results, dropping partial seconds. */
  static SteadySeries of(List<LoopResult> results) {
    int all = results.stream().mapToInt(PerSecondSeries::wholeSeconds).sum();
    double[] ok = new double[all];
    double[] okNs = new double[all];
    double[] bad = new double[all];
    int from = 0;
    for (LoopResult result : results) {
      int seconds = wholeSeconds(result);
      for (IntervalRecording interval : result.recording().intervals()) {
        if (interval.second() < seconds) {
          int at = from + (int) interval.second();
          boolean good = interval.outcome() == Outcome.OK;
          ok[at] += good ? interval.response().count() : 0;
          okNs[at] += good ? interval.response().sumNs() : 0;
          bad[at] += good ? 0 : interval.response().count();
        }
      }
      from += seconds;
    }
    return series(ok, okNs, bad);
  }

  private static int wholeSeconds(LoopResult result) {
    return (int) (result.clockNs() / NS_PER_S);
  }

  private static SteadySeries series(double[] ok, double[] okNs, double[] bad) {
    double[] meanNs = new double[ok.length];
    double[] badShare = new double[ok.length];
    for (int i = 0; i < ok.length; i++) {
      // NaN for a second without completed requests
      meanNs[i] = okNs[i] / ok[i];
      badShare[i] = bad[i] / (ok[i] + bad[i]);
    }
    return SteadySeries.of(ok, meanNs, badShare);
  }
}
