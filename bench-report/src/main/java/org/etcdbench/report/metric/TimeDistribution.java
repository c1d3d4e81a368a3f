package org.etcdbench.report.metric;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleToLongFunction;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.histogram.Histograms;

/**
 * A distribution of response times, service times or start delays. Figures without data are NaN.
 */
public sealed interface TimeDistribution {

  /** Merges recorded latencies into one distribution. */
  static TimeDistribution of(List<Latency> parts) {
    return new Recorded(parts);
  }

  /** Wraps the figures imported from another tool. */
  static TimeDistribution of(ImportedFigures given) {
    return new Given(given);
  }

  /** The number of values; NaN if missing from imported data. */
  double count();

  double meanNs();

  /** The exact greatest value in nanoseconds. */
  double maxNs();

  /**
   * A quantile in nanoseconds, exact to 0.1 %, or as another tool rounded it.
   *
   * @param permille 1..999
   */
  double quantileNs(int permille);

  /** A distribution backed by recorded histograms. */
  final class Recorded implements TimeDistribution {
    private static final Set<Integer> USUAL_PERMILLES = Set.of(500, 900, 950, 990, 999);

    private final List<Latency> parts;
    private final long count;

    // computed together on first use: decoding is slow, and counts and means do not need it
    private Map<Integer, Double> quantilesNs = Map.of();

    private Recorded(List<Latency> parts) {
      this.parts = parts.stream().filter(part -> part.count() > 0).toList();
      this.count = parts.stream().mapToLong(Latency::count).sum();
    }

    @Override
    public double count() {
      return count;
    }

    @Override
    public double meanNs() {
      double sumNs = parts.stream().mapToLong(Latency::sumNs).sum();
      return count == 0 ? Double.NaN : sumNs / count;
    }

    @Override
    public double maxNs() {
      return parts.stream().mapToDouble(Latency::maxNs).max().orElse(Double.NaN);
    }

    @Override
    public double quantileNs(int permille) {
      if (count == 0) {
        return Double.NaN;
      }
      Double known = quantilesNs.get(permille);
      return known == null ? found(permille) : known;
    }

    private double found(int permille) {
      DoubleToLongFunction percentilesNs =
          Histograms.percentilesNs(parts.stream().map(Latency::histogram).toList());
      double asked = quantileNs(percentilesNs, permille);
      Map<Integer, Double> found = new HashMap<>(quantilesNs);
      USUAL_PERMILLES.forEach(each -> found.put(each, quantileNs(percentilesNs, each)));
      found.put(permille, asked);
      quantilesNs = Map.copyOf(found);
      return asked;
    }

    /** Capped at the maximum, because a histogram returns the upper edge of a bucket. */
    private double quantileNs(DoubleToLongFunction percentilesNs, int permille) {
      return Math.min((double) percentilesNs.applyAsLong(permille / 10.0), maxNs());
    }
  }

  /** A distribution known only from imported summary figures. */
  final class Given implements TimeDistribution {
    private final ImportedFigures figures;

    private Given(ImportedFigures figures) {
      this.figures = figures;
    }

    @Override
    public double count() {
      return figures.okCount();
    }

    @Override
    public double meanNs() {
      Double meanNs = figures.meanNs();
      return meanNs == null ? Double.NaN : meanNs;
    }

    @Override
    public double maxNs() {
      Double maxNs = figures.maxNs();
      return maxNs == null ? Double.NaN : maxNs;
    }

    @Override
    public double quantileNs(int permille) {
      Double quantileNs = figures.quantilesNs().get(permille);
      return quantileNs == null ? Double.NaN : quantileNs;
    }
  }
}
