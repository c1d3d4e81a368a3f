package org.etcdbench.report.view.detail;

import static org.etcdbench.core.result.Indicator.APPLY_BUSY_PCT;
import static org.etcdbench.core.result.Indicator.APPLY_MEAN_MS;
import static org.etcdbench.core.result.Indicator.COMMIT_P99_MS;
import static org.etcdbench.core.result.Indicator.FOLLOWER_CPU_PCT;
import static org.etcdbench.core.result.Indicator.FSYNC_BUSY_PCT;
import static org.etcdbench.core.result.Indicator.FSYNC_MEAN_MS;
import static org.etcdbench.core.result.Indicator.FSYNC_P99_MS;
import static org.etcdbench.core.result.Indicator.GENERATOR_CPU_PCT;
import static org.etcdbench.core.result.Indicator.LEADER_CPU_PCT;
import static org.etcdbench.core.result.Indicator.PROPOSALS_PER_FSYNC;
import static org.etcdbench.core.result.Indicator.PROPOSALS_UNAPPLIED;
import static org.etcdbench.core.result.Indicator.QUORUM_ROUND_TRIP_MS;
import static org.etcdbench.core.result.Indicator.SLOW_APPLIES;

import java.util.List;
import java.util.function.ToDoubleFunction;
import org.etcdbench.core.result.Indicator;

/** Columns for resource usage and the steps of a write, as medians across runs. */
final class BottleneckColumns {
  private static final double KIB = 1024;
  private static final String QUORUM =
      "mean WAL sync time plus round trip of the follower that completes the quorum";

  /** All columns, in the order of a request's path through the cluster. */
  static final List<RowColumn> ALL =
      List.of(
          column(
              "host CPU",
              "%",
              1,
              BottleneckColumns::machinePct,
              "usage of all CPUs on the generator's host"),
          column("leader CPU", "%", 0, of(LEADER_CPU_PCT), "usage by the leader (100 is one core)"),
          further("follower CPU", "%", 0, of(FOLLOWER_CPU_PCT), "usage by the busiest follower"),
          further("generator CPU", "%", 0, of(GENERATOR_CPU_PCT), "usage by the load generator"),
          column("fsync", "ms", 2, ofWrites(FSYNC_MEAN_MS), "mean WAL sync time on the leader"),
          column("fsync p99", "ms", 1, ofWrites(FSYNC_P99_MS), "p99 WAL sync time on the leader"),
          further(
              "fsync busy",
              "%",
              0,
              ofWrites(FSYNC_BUSY_PCT),
              "share of time spent syncing the WAL"),
          column("batch", "", 1, ofWrites(PROPOSALS_PER_FSYNC), "proposals per WAL sync"),
          column("quorum", "ms", 2, BottleneckColumns::quorumMs, QUORUM),
          further(
              "round trip",
              "ms",
              2,
              ofWrites(QUORUM_ROUND_TRIP_MS),
              "network round trip to the follower that completes the quorum"),
          column("apply", "ms", 3, ofWrites(APPLY_MEAN_MS), "mean time to apply an entry"),
          further(
              "apply busy",
              "%",
              0,
              ofWrites(APPLY_BUSY_PCT),
              "share of time the busiest member spent applying entries"),
          further(
              "unapplied",
              "",
              0,
              ofWrites(PROPOSALS_UNAPPLIED),
              "peak number of entries waiting to be applied"),
          column(
              "commit p99",
              "ms",
              1,
              ofWrites(COMMIT_P99_MS),
              "backend commit time on the slowest member"),
          further(
              "peer traffic", "KiB/s", 0, BottleneckColumns::peerKib, "data sent by the leader"),
          further("slow applies", "", 0, of(SLOW_APPLIES), "applies that etcd reported as slow"));

  private BottleneckColumns() {}

  private static RowColumn column(
      String name, String unit, int digits, ToDoubleFunction<Row> value, String meaning) {
    return new RowColumn(name, unit, meaning, digits, RowColumn.Place.COMPARED, value);
  }

  private static RowColumn further(
      String name, String unit, int digits, ToDoubleFunction<Row> value, String meaning) {
    return new RowColumn(name, unit, meaning, digits, RowColumn.Place.PAGE, value);
  }

  private static ToDoubleFunction<Row> of(Indicator indicator) {
    return row -> row.indicator(indicator);
  }

  /** WAL and backend metrics are meaningful only for writes. */
  private static ToDoubleFunction<Row> ofWrites(Indicator indicator) {
    return row -> row.scenario().writes() ? row.indicator(indicator) : Double.NaN;
  }

  /** The percentage of CPU time that was busy or stolen. */
  private static double machinePct(Row row) {
    return row.indicator(Indicator.MACHINE_BUSY_PCT)
        + zeroIfUnknown(row.indicator(Indicator.MACHINE_STOLEN_PCT));
  }

  /** The time for a quorum of followers to receive and sync an entry. */
  private static double quorumMs(Row row) {
    return ofWrites(Indicator.QUORUM_FSYNC_MEAN_MS).applyAsDouble(row)
        + zeroIfUnknown(row.indicator(QUORUM_ROUND_TRIP_MS));
  }

  private static double peerKib(Row row) {
    return row.indicator(Indicator.PEER_BYTES_PER_SEC) / KIB;
  }

  private static double zeroIfUnknown(double value) {
    return Double.isNaN(value) ? 0 : value;
  }
}
