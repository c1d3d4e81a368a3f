package org.etcdbench.report.scaleout;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.MetricReading.Quantile;

/** The distribution of a disk operation's duration, as equally likely values. */
final class DiskDistribution {
  private static final int VALUES = 500;
  private static final int BISECTIONS = 20;

  /** Buckets within this factor of the mean hold the bulk of the values. */
  private static final double BULK_FACTOR = 1.25;

  private final double[] valuesMs;

  private DiskDistribution(double[] valuesMs) {
    this.valuesMs = valuesMs;
  }

  /**
   * For any mean in milliseconds, the distribution of the member whose mean is nearest, moved to
   * that mean. Each member's shape is fitted only once.
   *
   * @param metric a histogram in seconds
   */
  static DoubleFunction<DiskDistribution> like(List<MemberMetrics> members, String metric) {
    List<MetricReading.Histogram> histograms =
        members.stream()
            .flatMap(member -> member.histogram(metric).stream())
            .filter(histogram -> histogram.sum() > 0 && histogram.quantile(1).isPresent())
            .toList();
    Map<MetricReading.Histogram, double[]> shapes = new HashMap<>();
    return meanMs ->
        moved(
            histograms.stream()
                .min(Comparator.comparingDouble(histogram -> Math.abs(meanMs(histogram) - meanMs)))
                .map(nearest -> shapes.computeIfAbsent(nearest, DiskDistribution::valuesMs))
                .orElseGet(() -> new double[] {meanMs}),
            meanMs);
  }

  private static DiskDistribution moved(double[] shape, double meanMs) {
    double shapeMs = mean(shape);
    return new DiskDistribution(
        DoubleStream.of(shape)
            .map(ms -> meanMs >= shapeMs ? ms + meanMs - shapeMs : ms * meanMs / shapeMs)
            .toArray());
  }

  /**
   * etcd's buckets double in width, so spreading the values evenly would overstate the variation of
   * a steady disk. The bulk is placed as close together as its buckets and the exact mean allow.
   */
  private static double[] valuesMs(MetricReading.Histogram histogram) {
    double meanMs = meanMs(histogram);
    // one stall shows no rate, and on a shared disk it appears in every member's histograms
    double secondSlowest = Math.max(0.5, 1 - 1.5 / histogram.count());
    List<Quantile> quantiles =
        IntStream.range(0, VALUES)
            .mapToObj(
                i -> histogram.quantile(Math.min(secondSlowest, (i + 0.5) / VALUES)).orElseThrow())
            .toList();
    double lowMs = 0;
    double highMs = 2 * meanMs;
    double[] values = {};
    for (int i = 0; i < BISECTIONS; i++) {
      double centerMs = (lowMs + highMs) / 2;
      values =
          quantiles.stream().mapToDouble(quantile -> valueMs(quantile, centerMs, meanMs)).toArray();
      if (mean(values) < meanMs) {
        lowMs = centerMs;
      } else {
        highMs = centerMs;
      }
    }
    return values;
  }

  private static double valueMs(Quantile quantile, double centerMs, double meanMs) {
    double fromMs = MS_PER_S * quantile.atLeast();
    double toMs = MS_PER_S * quantile.atMost();
    return fromMs < BULK_FACTOR * meanMs && toMs > meanMs / BULK_FACTOR
        ? Math.min(toMs, Math.max(fromMs, centerMs))
        : MS_PER_S * quantile.value();
  }

  private static double meanMs(MetricReading.Histogram histogram) {
    return MS_PER_S * histogram.mean().orElseThrow();
  }

  private static double mean(double[] values) {
    return DoubleStream.of(values).average().orElseThrow();
  }

  double drawMs(SplittableRandom random) {
    return valuesMs[random.nextInt(valuesMs.length)];
  }
}
