package org.etcdbench.jmh.paired;

import com.google.common.math.Quantiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.report.stats.RatioEstimate;

/** The samples of each cell and client, one per round. */
final class Samples {
  /** Fewer rounds may agree by chance and stop the benchmark too early. */
  private static final int MIN_ROUNDS = 12;

  private final Map<Cell, Map<String, List<Sample>>> all = new LinkedHashMap<>();

  void add(Cell cell, String client, Sample sample) {
    all.computeIfAbsent(cell, c -> new LinkedHashMap<>())
        .computeIfAbsent(client, c -> new ArrayList<>())
        .add(sample);
  }

  List<Sample> of(Cell cell, String client) {
    return all.getOrDefault(cell, Map.of()).getOrDefault(client, List.of());
  }

  /** The median over the rounds; NaN if there are none. */
  double median(Cell cell, String client, ToDoubleFunction<Sample> value) {
    return median(of(cell, client).stream().mapToDouble(value).toArray());
  }

  /** The median of the per-round ratios to another client; NaN without samples. */
  double medianRatio(Cell cell, String client, String base, ToDoubleFunction<Sample> value) {
    List<Sample> ours = of(cell, client);
    List<Sample> theirs = of(cell, base);
    int rounds = Math.min(ours.size(), theirs.size());
    double[] ratios = new double[rounds];
    for (int i = 0; i < rounds; i++) {
      ratios[i] = value.applyAsDouble(ours.get(i)) / value.applyAsDouble(theirs.get(i));
    }
    return median(ratios);
  }

  /** A client's ratio to h2load, from at least two rounds. */
  RatioEstimate toH2load(Cell cell, String client, ToDoubleFunction<Sample> value) {
    return RatioEstimate.trimmed(
        of(cell, H2loadPeer.NAME).stream().mapToDouble(value).toArray(),
        of(cell, client).stream().mapToDouble(value).toArray());
  }

  /**
   * Whether the throughput and CPU ratios to h2load are known to within {@code pct} percent. Uses
   * only the intervals' width, not their position (Chow and Robbins 1965).
   */
  boolean within(Cell cell, String client, int pct) {
    return of(cell, client).size() >= MIN_ROUNDS
        && Stream.of(
                toH2load(cell, client, Sample::okPerSec),
                toH2load(cell, client, Sample::clientCpuNs))
            .map(ratio -> ratio.interval95().orElseThrow())
            .allMatch(sure -> (sure.high() - sure.low()) / 2 <= pct / 100.0);
  }

  /** Failures in all rounds. */
  long failed(Cell cell, String client) {
    return of(cell, client).stream().mapToLong(Sample::failed).sum();
  }

  static double median(double[] values) {
    return values.length == 0 ? Double.NaN : Quantiles.median().compute(values);
  }
}
