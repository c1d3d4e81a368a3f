package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;

/** Reports the WAL sync time of a shared disk under write load, for each cluster size. */
final class DiskTimes {
  private DiskTimes() {}

  /** Such as {@code WAL sync 0.65 ms, 0.96 ms with 7 members}; empty without the metrics. */
  static Optional<String> of(Comparison comparison) {
    List<String> times = new ArrayList<>();
    for (String value : comparison.values()) {
      Optional<Double> ms = typicalMs(comparison, value);
      if (ms.isEmpty()) {
        return Optional.empty();
      }
      String time = Units.time(ms.get());
      times.add(times.isEmpty() ? "WAL sync " + time : time + " with " + value + " members");
    }
    return times.size() > 1 ? Optional.of(String.join(", ", times)) : Optional.empty();
  }

  /** The median sync time over all tests that write. */
  private static Optional<Double> typicalMs(Comparison comparison, String value) {
    List<Double> times =
        ComparedRows.of(comparison)
            .filter(row -> row.value().equals(value))
            .map(Comparison.Row::result)
            .filter(row -> row.scenario().writes())
            .flatMap(row -> syncMs(row).stream())
            .toList();
    return times.isEmpty() ? Optional.empty() : Optional.of(Median.upper(times));
  }

  private static Optional<Double> syncMs(ScenarioResult row) {
    return row.foundCause()
        .map(Cause::indicators)
        .map(indicators -> indicators.get(Indicator.DISK_SYNC_MEAN_MS));
  }
}
