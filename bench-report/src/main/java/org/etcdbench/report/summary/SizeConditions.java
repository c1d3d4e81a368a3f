package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.metric.Metrics;

/**
 * States when a comparison of sizes on one machine holds for a real cluster.
 *
 * @param figures the ratios of the headline
 */
record SizeConditions(Comparison comparison, MachineEffects effects, List<KeyFigure> figures) {
  /** Empty unless sizes were compared on local members. */
  List<String> sentences() {
    if (!effects.comparesSizes() || !ComparedRows.of(comparison).allMatch(effects::isLocal)) {
      return List.of();
    }
    Optional<String> link =
        LinkCeiling.sentence(
            figures.stream().map(one -> one.source().row().result().scenario()).toList(),
            comparison.values().stream().map(Integer::valueOf).toList());
    SharedDisk disk = new SharedDisk(effects);
    return Stream.of(
            assumption(disk), disk.aboutEstimate(figures), disk.distortsMeasurement(figures), link)
        .flatMap(Optional::stream)
        .toList();
  }

  /** Only estimates, and throughputs with equal CPU shares, are offered for other machines. */
  private Optional<String> assumption(SharedDisk disk) {
    List<KeyFigure.Source> offered =
        figures.stream()
            .map(KeyFigure::source)
            .filter(one -> one.metric().equals(Metrics.QPS) && !effects.isPlaced(one.row()))
            .filter(one -> one.modeled() || effects.hadShare(one.row()))
            .toList();
    if (offered.isEmpty() || offered.stream().anyMatch(one -> !one.modeled() && disk.waited(one))) {
      return Optional.empty();
    }
    boolean cpuBound = offered.stream().allMatch(effects::holdsElsewhere);
    return Optional.of(
        (cpuBound ? "Assumes equal, CPU-bound members" : "Assumes equal members like these")
            + "; check your own with 'predict'.");
  }
}
