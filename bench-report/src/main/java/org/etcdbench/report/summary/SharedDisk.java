package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.Comparison;

/** Says how the one disk of local members limits a comparison of sizes. */
record SharedDisk(MachineEffects effects) {

  /** Syncs on a disk that is not contended differ by less than this factor. */
  private static final double CLEARLY_SLOWER = 1.25;

  /** One paragraph on what a slow disk means for the estimate; empty if the disk is not slow. */
  Optional<String> aboutEstimate(List<KeyFigure> figures) {
    return Stream.of(limitsEstimate(figures), skippedSyncs(figures))
        .flatMap(Optional::stream)
        .reduce((first, second) -> first + " " + second);
  }

  /**
   * Judges by the first estimate of writes. That is the one to the leader, in which a quota does
   * not prolong the followers' syncs.
   */
  private Optional<String> limitsEstimate(List<KeyFigure> figures) {
    return figures.stream()
        .map(KeyFigure::source)
        .filter(one -> one.modeled() && one.row().result().scenario().writes())
        .limit(1)
        .filter(one -> Objects.requireNonNull(one.fromCpuTime()).slowDisk())
        .flatMap(one -> MemberResources.syncMs(base(one).result()).stream().boxed())
        .findFirst()
        .map(
            ms ->
                "Members with a disk like this one would be limited by it: under load, a WAL sync took "
                    + Units.time(ms)
                    + ".");
  }

  /** Reads do not sync, so only an estimate of writes is affected. */
  private Optional<String> skippedSyncs(List<KeyFigure> figures) {
    return figures.stream()
        .map(KeyFigure::source)
        .filter(one -> one.method() == CpuTimeMethod.ONE_CPU)
        .filter(one -> one.row().result().scenario().mayWrite())
        .filter(one -> effects.extraRunsWithoutSyncs(one.row()))
        .findFirst()
        .map(
            one ->
                "The members behind the estimate did not sync, which can move it by over 10 points.");
  }

  /** For the first measured figure that mostly shows the members waiting for their disk. */
  Optional<String> distortsMeasurement(List<KeyFigure> figures) {
    return figures.stream()
        .map(KeyFigure::source)
        .filter(one -> !one.modeled() && waited(one))
        .findFirst()
        .map(
            one ->
                "The members waited for the disk that they share"
                    + syncTimes(one)
                    + ", so the change may differ with a disk for each; check your own with 'predict'.");
  }

  /** Whether the members of either size waited for the disk. */
  boolean waited(KeyFigure.Source figure) {
    Comparison.Row row = figure.row();
    // a sync is a large part of any single write, and distorts it only if more members prolong it
    return effects.isLocal(row)
        && !effects.isPlaced(row)
        && (row.result().scenario().saturates() || syncsDiffer(figure))
        && Stream.of(base(figure), row).anyMatch(this::waited);
  }

  private boolean waited(Comparison.Row row) {
    ScenarioResult result = row.result();
    // a wait for a shared CPU also prolongs syncs
    boolean shortOfCpu =
        effects.hadShare(row)
            ? effects.limitedByOwnResources(row)
            : MemberResources.hasCause(result, Cause.Kind.CPU);
    return MemberResources.syncsWereTheLimit(result) && !shortOfCpu;
  }

  private static boolean syncsDiffer(KeyFigure.Source figure) {
    List<Double> ms = syncMs(figure);
    return ms.size() == 2
        && Math.max(ms.get(0), ms.get(1)) > CLEARLY_SLOWER * Math.min(ms.get(0), ms.get(1));
  }

  private static String syncTimes(KeyFigure.Source figure) {
    List<Double> ms = syncMs(figure);
    return ms.size() < 2
        ? ""
        : " (WAL sync "
            + Units.time(ms.get(0))
            + " with "
            + base(figure).value()
            + ", "
            + Units.time(ms.get(1))
            + " with "
            + figure.row().value()
            + ")";
  }

  /** The sync times that are known, the baseline's first. */
  private static List<Double> syncMs(KeyFigure.Source figure) {
    return Stream.of(base(figure), figure.row())
        .flatMap(row -> MemberResources.syncMs(row.result()).stream().boxed())
        .toList();
  }

  private static Comparison.Row base(KeyFigure.Source figure) {
    return Objects.requireNonNull(figure.base());
  }
}
