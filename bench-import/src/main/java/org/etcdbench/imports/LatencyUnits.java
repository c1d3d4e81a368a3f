package org.etcdbench.imports;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;

/** Infers a missing latency unit from Little's law: throughput × mean latency = clients. */
final class LatencyUnits {
  /** The allowed deviation factor. Units are 1000 apart, so at most one can match. */
  private static final double NEAR = 2;

  /** The lower factor for a median, which may be far below the mean but rarely above it. */
  private static final double MEDIAN_NEAR = 10;

  private static final Map<String, Double> UNITS =
      Map.of("ns", 1.0, "us", 1e3, "ms", 1e6, "s", 1e9);

  private LatencyUnits() {}

  /**
   * Infers and applies the unit.
   *
   * @throws ImportException if the rows imply no unit or different units
   */
  static void infer(List<RowDraft> rows, GivenKeys given, Notes notes) throws ImportException {
    List<RowDraft> open = rows.stream().filter(row -> row.figures().lacksUnit()).toList();
    if (open.isEmpty()) {
      return;
    }
    Map<String, List<RowDraft>> fitting = new TreeMap<>();
    for (RowDraft row : open) {
      unit(row, given)
          .ifPresent(unit -> fitting.computeIfAbsent(unit, u -> new ArrayList<>()).add(row));
    }
    String place = open.get(0).figures().placesWithoutUnit().get(0).text();
    if (fitting.isEmpty()) {
      throw new ImportException(
          place,
          "the latency has no unit; add it to the column header, like 'Average latency (ms)', or"
              + " to each cell,"
              + " like '31.9 ms'",
          open.stream()
              .flatMap(row -> row.figures().placesWithoutUnit().stream())
              .map(Place::heading)
              .distinct()
              .map(Notes::heading)
              .toList());
    }
    if (fitting.size() > 1) {
      throw new ImportException(
          place,
          "the latency has no unit, and the rows imply different units: throughput x latency /"
              + " clients suggests "
              + fitting.entrySet().stream()
                  .map(entry -> entry.getKey() + " in " + entry.getValue().get(0).source())
                  .collect(Collectors.joining(", and "))
              + ". Add the unit to each cell, like '31.9 ms'");
    }
    Map.Entry<String, List<RowDraft>> found = fitting.entrySet().iterator().next();
    String unit = found.getKey();
    open.forEach(row -> row.figures().unit(UNITS.getOrDefault(unit, 1.0)));
    notes.warn(
        place
            + ": the latency has no unit; assuming "
            + unit
            + ", because throughput x latency then roughly matches the number of clients in "
            + found.getValue().size()
            + " of "
            + Units.count(open.size(), "row"));
  }

  /** The symbol of a unit that has this length in nanoseconds. */
  static String symbol(double ns) {
    return UNITS.entrySet().stream()
        .filter(unit -> unit.getValue() == ns)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow();
  }

  private static Optional<String> unit(RowDraft row, GivenKeys given) {
    Optional<Double> clients =
        row.scenario()
            .get(ScenarioKey.CLIENTS)
            .or(() -> Optional.ofNullable(given.keys().get(ScenarioKey.CLIENTS)))
            .map(Double::parseDouble);
    Optional<Double> perSec = row.figures().perSec();
    if (clients.isEmpty() || perSec.isEmpty()) {
      return Optional.empty();
    }
    Optional<BigDecimal> mean = row.figures().withoutUnit(LatencyKind.MEAN);
    Optional<BigDecimal> median = row.figures().withoutUnit(LatencyKind.MEDIAN);
    double least = mean.isPresent() ? 1 / NEAR : 1 / MEDIAN_NEAR;
    return mean.or(() -> median)
        .map(latency -> latency.doubleValue() * perSec.get() / NS_PER_S / clients.get())
        .flatMap(
            share ->
                UNITS.entrySet().stream()
                    .filter(
                        unit -> share * unit.getValue() >= least && share * unit.getValue() <= NEAR)
                    .map(Map.Entry::getKey)
                    .findFirst());
  }
}
