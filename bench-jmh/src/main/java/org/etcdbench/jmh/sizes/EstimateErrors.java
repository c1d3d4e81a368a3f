package org.etcdbench.jmh.sizes;

import java.util.List;
import java.util.Locale;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.HeadlineChange.Basis;
import org.etcdbench.report.summary.Summary;

/**
 * Prints how the estimates of each placement differ from the ratios that were measured under a
 * quota. The reference is the geometric mean of all starts' measured ratios.
 *
 * @param results starts with all members on one CPU and with {@link LeadersApart}, in turn
 */
record EstimateErrors(List<BenchResult> results) {
  private static final List<String> PLACEMENTS = List.of("one CPU", "leaders apart");

  void write() {
    List<List<HeadlineChange>> headlines =
        results.stream().map(result -> Summary.of(result).headline().changes()).toList();
    for (HeadlineChange test : headlines.get(0)) {
      SummaryStatistics quota = new SummaryStatistics();
      results.forEach(result -> quota.addValue(Math.log(measuredRatio(result, test))));
      System.out.printf(
          Locale.ROOT,
          "%s: %+.1f%% under the quota, with a standard error of %.1f%%%n",
          test.test(),
          changePct(quota.getMean()),
          100 * quota.getStandardDeviation() / Math.sqrt((double) quota.getN()));
      for (int placement = 0; placement < PLACEMENTS.size(); placement++) {
        SummaryStatistics errors = new SummaryStatistics();
        for (int start = placement; start < results.size(); start += PLACEMENTS.size()) {
          headlines.get(start).stream()
              .filter(one -> one.test().equals(test.test()) && one.basis() == Basis.ESTIMATED)
              .forEach(one -> errors.addValue(Math.log(one.ratio()) - quota.getMean()));
        }
        write(PLACEMENTS.get(placement), errors, quota.getMean());
      }
    }
  }

  private static void write(String placement, SummaryStatistics logErrors, double logReference) {
    System.out.printf(
        Locale.ROOT,
        "  %-13s %d starts: %+.1f%%, bias %+.1f%%, SD of a start %.1f%%%n",
        placement,
        logErrors.getN(),
        changePct(logReference + logErrors.getMean()),
        changePct(logErrors.getMean()),
        100 * logErrors.getStandardDeviation());
  }

  private static double measuredRatio(BenchResult result, HeadlineChange test) {
    return Comparison.by(ScenarioKey.MEMBERS, result).groups().stream()
        .map(Comparison.Group::rows)
        .filter(rows -> rows.get(1).result().scenario().equals(test.scenario()))
        .flatMap(rows -> rows.get(1).differenceTo(rows.get(0), Metrics.QPS).estimate().stream())
        .findFirst()
        .orElseThrow()
        .ratio();
  }

  private static double changePct(double logRatio) {
    return 100 * Math.expm1(logRatio);
  }
}
