package org.etcdbench.report.gate;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.StartSpread;

/**
 * How much figures differ from result to result, as far as somebody says so; of others it is
 * measured.
 *
 * @param usual standard deviation ÷ mean of any figure: 0.06 is 6 %; empty if it is to be measured
 * @param byMetric of some, by the names of metrics
 */
public record StartSpreads(OptionalDouble usual, Map<String, Double> byMetric) {
  /** All are measured. */
  public static final StartSpreads MEASURED = new StartSpreads(OptionalDouble.empty(), Map.of());

  public StartSpreads {
    Objects.requireNonNull(usual, "usual is null");
    byMetric = Map.copyOf(byMetric);
    usual.ifPresent(StartSpread.Given::new);
    byMetric.values().forEach(StartSpread.Given::new);
  }

  /**
   * Reads them.
   *
   * @param texts each a share such as {@code 6%}, or one for a metric: {@code latency.p99=15%}
   * @throws IllegalArgumentException if one is neither, is 0, or comes twice
   */
  public static StartSpreads parse(List<String> texts) {
    Shares shares = Shares.parse(texts, "spreads");
    return new StartSpreads(shares.usual(), shares.byMetric());
  }

  /** What is said of a metric; empty if it is to be measured. */
  Optional<StartSpread> of(Metric metric) {
    Double own = byMetric.get(metric.name());
    return own != null
        ? Optional.of(new StartSpread.Given(own))
        : usual.stream().mapToObj(share -> (StartSpread) new StartSpread.Given(share)).findFirst();
  }
}
