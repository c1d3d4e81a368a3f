package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;

/** Asserts that a row's figures are within a tolerance of the true ones. */
public record KnownAnswer(ScenarioResult row, double tolerancePct) {

  public static KnownAnswer within(double tolerancePct, ScenarioResult row) {
    return new KnownAnswer(row, tolerancePct);
  }

  public KnownAnswer perSec(double truth) {
    return check("throughput", row.okPerSec(), truth);
  }

  public KnownAnswer meanMs(double truth) {
    return check("mean", row.ok().meanNs() / 1e6, truth);
  }

  public KnownAnswer percentileMs(double percentile, double truth) {
    return check("p" + percentile, row.ok().percentileNs(percentile) / 1e6, truth);
  }

  /** All requests take this long. */
  public KnownAnswer latencyMs(double truth) {
    return meanMs(truth).percentileMs(1, truth).percentileMs(50, truth).percentileMs(99, truth);
  }

  public void valid() {
    assertThat(problems()).as(row.scenario().measurement().toString()).isEmpty();
  }

  public void invalid(Finding.Code... codes) {
    assertThat(problems()).extracting(Finding::code).containsOnly(codes);
  }

  private List<Finding> problems() {
    return row.verdict().findings().stream().filter(Finding::invalidates).toList();
  }

  private KnownAnswer check(String figure, double reported, double truth) {
    assertThat(reported)
        .as("%s in %s", figure, row.scenario().measurement().length())
        .isCloseTo(truth, withinPercentage(tolerancePct));
    return this;
  }
}
