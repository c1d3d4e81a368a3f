package org.etcdbench.report.trend;

import java.util.List;
import java.util.Set;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.metric.Metric;

/**
 * The gate's decision on the newest result, with which the page of a trend begins. A nightly job
 * mails the same decision, so the page does not judge that result a second time.
 *
 * @param evidence the table of the metrics that failed; empty if none did
 */
public record LatestDecision(
    String resultId, Block.Answer answer, List<Block> evidence, Set<Regression> regressions) {

  public LatestDecision {
    evidence = List.copyOf(evidence);
    regressions = Set.copyOf(regressions);
  }

  /** A metric that failed in a test, by their IDs. */
  public record Regression(String test, String metric) {
    public static Regression of(Scenario test, Metric metric) {
      return new Regression(test.id(), metric.name());
    }
  }

  /** Whether the finding is a loss in a metric that failed. */
  boolean confirms(TrendFinding finding) {
    TrendSeries series = finding.series();
    return finding.worse()
        && isAbout(series)
        && regressions.contains(Regression.of(series.scenario(), series.metric()));
  }

  /** Whether a remark on these findings would only give this result another verdict or count. */
  boolean replaces(List<TrendFinding> group) {
    TrendFinding first = group.get(0);
    return first.badge() == TrendAnswer.Badge.BEHIND
        ? isAbout(first.series())
        : first.badge() == TrendAnswer.Badge.WAIT && group.stream().anyMatch(this::confirms);
  }

  private boolean isAbout(TrendSeries series) {
    return series.points().get(series.points().size() - 1).resultId().equals(resultId);
  }
}
