package org.etcdbench.report.jmh;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.apache.commons.math3.distribution.TDistribution;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.stats.Sample;

/** Response times as JMH's {@code sample} mode prints them: each request is one sample. */
final class JmhSampleRows {
  private static final String MODE = "sample";
  private static final String UNIT = "ms/op";

  /** The quantiles that JMH's {@code SampleTimeResult} reports. */
  private static final List<String> QUANTILES =
      List.of("0.00", "0.50", "0.90", "0.95", "0.99", "0.999", "0.9999", "1.00");

  private JmhSampleRows() {}

  /** The mean, then the percentiles; empty without requests. */
  static List<JmhTable.Row> of(String name, Map<String, String> params, Latency latency) {
    if (latency.count() == 0) {
      return List.of();
    }
    List<JmhTable.Row> rows = new ArrayList<>();
    double meanMs = latency.meanNs() / Units.NS_PER_MS;
    double errorMs = errorNs(latency.decode()) / Units.NS_PER_MS;
    rows.add(new JmhTable.Row(name, params, MODE, latency.count(), meanMs, errorMs, UNIT));
    for (String quantile : QUANTILES) {
      double percent = 100 * Double.parseDouble(quantile);
      double ns = percent == 0 ? (double) latency.minNs() : latency.percentileNs(percent);
      rows.add(
          new JmhTable.Row(
              name + ":p" + quantile, params, MODE, 1, ns / Units.NS_PER_MS, Double.NaN, UNIT));
    }
    return rows;
  }

  /** {@link Sample#jmhError} of a histogram's values. */
  private static double errorNs(Histogram histogram) {
    double freedom = histogram.getTotalCount() - 1.0;
    if (freedom < 2) {
      return Double.NaN;
    }
    double t =
        new TDistribution(null, freedom)
            .inverseCumulativeProbability((1 + Sample.JMH_CONFIDENCE) / 2);
    // HdrHistogram gives the population deviation, so divide by sqrt(n - 1)
    return t * histogram.getStdDeviation() / Math.sqrt(freedom);
  }
}
