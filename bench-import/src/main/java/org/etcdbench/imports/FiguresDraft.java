package org.etcdbench.imports;

import static org.etcdbench.core.util.Units.PERCENT;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.etcdbench.core.result.ImportedFigures;
import org.jspecify.annotations.Nullable;

/** Collects the measurements of one row during parsing. Not thread-safe. */
final class FiguresDraft {

  private final Map<Integer, Double> quantilesNs = new TreeMap<>();
  private final Map<LatencyKind, BigDecimal> withoutUnit = new HashMap<>();
  private final List<Place> placesWithoutUnit = new ArrayList<>();
  private @Nullable Integer runs;
  private @Nullable Quantity okPerSec;
  private @Nullable Long requestsPerRun;
  private @Nullable Long errors;
  private @Nullable Quantity meanNs;
  private @Nullable Double minNs;
  private @Nullable Double maxNs;

  void runs(int number) {
    runs = number;
  }

  void okPerSec(Quantity perSec) {
    okPerSec = perSec;
  }

  void requestsPerRun(long number) {
    requestsPerRun = number;
  }

  void errors(long number) {
    errors = number;
  }

  void latency(LatencyKind kind, Quantity ns) {
    switch (kind.statistic()) {
      case MEAN -> meanNs = ns;
      case MIN -> minNs = ns.value();
      case MAX -> maxNs = ns.value();
      case QUANTILE -> quantilesNs.put(kind.permille(), ns.value());
    }
  }

  /** Records a latency whose unit must be inferred, with its location in the file. */
  void latencyWithoutUnit(LatencyKind kind, BigDecimal number, Place place) {
    placesWithoutUnit.add(place);
    withoutUnit.put(kind, number);
  }

  boolean lacksUnit() {
    return !withoutUnit.isEmpty();
  }

  Optional<BigDecimal> withoutUnit(LatencyKind kind) {
    return Optional.ofNullable(withoutUnit.get(kind));
  }

  /** The locations of the latencies that were given without a unit. */
  List<Place> placesWithoutUnit() {
    return List.copyOf(placesWithoutUnit);
  }

  /** Applies a unit, in nanoseconds, to the latencies that have none. */
  void unit(double ns) {
    withoutUnit.forEach((kind, number) -> latency(kind, Quantity.of(number, ns)));
    withoutUnit.clear();
  }

  /** Successful requests per second, if known. */
  Optional<Double> perSec() {
    return Optional.ofNullable(okPerSec).map(Quantity::value);
  }

  /** The time of one run, if its requests and throughput are known. */
  Optional<Double> seconds() {
    return Optional.ofNullable(requestsPerRun)
        .flatMap(count -> perSec().filter(rate -> rate > 0).map(rate -> count / rate));
  }

  /** The requests of each run, if they look like a setting and not like a measured count. */
  Optional<Long> plannedRequests() {
    return Optional.ofNullable(requestsPerRun)
        .filter(count -> MeasuredNumbers.isRound(BigDecimal.valueOf(count)));
  }

  /** Figures that two runs do not share by chance; empty if the row lacks them. */
  Optional<List<Object>> signature() {
    return okPerSec == null || maxNs == null
        ? Optional.empty()
        : Optional.of(List.of(okPerSec, maxNs, Map.copyOf(quantilesNs)));
  }

  /** Returns a value that rows share if their throughput and latencies are equal. */
  Object values() {
    return Arrays.asList(okPerSec, meanNs, maxNs, Map.copyOf(quantilesNs));
  }

  /** Whether anything was measured. */
  boolean any() {
    return lacksUnit() || figures().any();
  }

  /**
   * Builds the figures.
   *
   * @throws IllegalArgumentException if they are inconsistent
   */
  ImportedFigures figures() {
    return new ImportedFigures(
        runs,
        value(okPerSec),
        requests(),
        errors,
        value(meanNs),
        minNs,
        maxNs,
        quantilesNs,
        roundingPct());
  }

  private @Nullable Long requests() {
    Long perRun = requestsPerRun;
    Integer number = runs;
    if (perRun == null || number == null) {
      return perRun;
    }
    return Math.multiplyExact(perRun, (long) number);
  }

  private static @Nullable Double value(@Nullable Quantity quantity) {
    return quantity == null ? null : quantity.value();
  }

  private double roundingPct() {
    return okPerSec == null || meanNs == null
        ? 0
        : PERCENT * ((1 + okPerSec.rounding()) * (1 + meanNs.rounding()) - 1);
  }
}
