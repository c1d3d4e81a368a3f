package org.etcdbench.report.disturb;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.result.WatchLag;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a lagging watch. Latencies are those of the slowest kind of write to its member.
 */
enum WatchFigure {
  WRITE_MEDIAN_MS("median write latency", "ms"),
  WRITE_P99_MS("p99 write latency", "ms"),
  PEAK_MEMORY_MB("peak memory", "MB"),
  /** Infinite if the watch did not catch up. */
  CATCH_UP_SECONDS("catch-up time", "s");

  private final String label;
  private final String unit;

  WatchFigure(String label, String unit) {
    this.label = label;
    this.unit = unit;
  }

  String label() {
    return label;
  }

  String heading() {
    return label + " (" + unit + ")";
  }

  /** Formats a value without its unit. */
  String digits(double value) {
    return Double.isFinite(value) ? Units.ms(value) : "over the limit";
  }

  /** Formats a value with its unit. */
  String text(double value) {
    return digits(value) + (Double.isFinite(value) ? " " + unit : "");
  }

  /** The value while the watch was open; empty if it was not measured. */
  Optional<Double> during(WatchLag watch) {
    return this == CATCH_UP_SECONDS
        ? Optional.of(watch.remainingRevisions() == 0 ? watch.seconds() : Double.POSITIVE_INFINITY)
        : value(watch.during(), watch.residentPeakBytes());
  }

  /** The value without the watch; empty if there is none. */
  Optional<Double> before(WatchLag watch) {
    return value(watch.before(), watch.residentBeforeBytes());
  }

  private Optional<Double> value(List<StorageRun.Requests> requests, @Nullable Long bytes) {
    return switch (this) {
      case WRITE_MEDIAN_MS -> writesMs(requests, Slo.Figure.P50);
      case WRITE_P99_MS -> writesMs(requests, Slo.Figure.P99);
      case PEAK_MEMORY_MB -> Optional.ofNullable(bytes).map(known -> known / Units.BYTES_PER_MB);
      case CATCH_UP_SECONDS -> Optional.empty();
    };
  }

  private static Optional<Double> writesMs(List<StorageRun.Requests> requests, Slo.Figure figure) {
    return requests.stream()
        .filter(kind -> kind.operation().writes())
        .flatMap(kind -> Stream.ofNullable(kind.responseMs().get(figure)))
        .max(Double::compare);
  }
}
