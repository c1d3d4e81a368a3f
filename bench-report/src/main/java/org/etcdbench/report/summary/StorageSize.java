package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.report.util.Groups;

/**
 * All runs on one database.
 *
 * @param label distinguishes the database from the others in the result
 * @param runs at least one
 */
public record StorageSize(Database database, String label, List<StorageRun> runs) {
  public StorageSize {
    runs = List.copyOf(runs);
  }

  /** The databases of a result by ascending size; empty unless it is a storage result. */
  public static Optional<List<StorageSize>> of(BenchResult result) {
    return result.storageRuns().map(StorageSize::of);
  }

  private static List<StorageSize> of(List<StorageRun> runs) {
    Map<Database, List<StorageRun>> byDatabase = Groups.by(runs, StorageRun::database);
    return byDatabase.entrySet().stream()
        .map(
            one ->
                new StorageSize(
                    one.getKey(), one.getKey().labelAmong(byDatabase.keySet()), one.getValue()))
        .sorted(Comparator.comparingLong(size -> size.database().sizeBytes()))
        .toList();
  }

  /** A figure over the runs; empty if no run has it. */
  public Optional<DisturbedEvent.Range> range(StorageFigure figure) {
    return DisturbedEvent.Range.of(runs.stream().flatMapToDouble(run -> figure.of(run).stream()));
  }

  /** The median of a figure with its unit; empty if no run has it. */
  public Optional<String> text(StorageFigure figure) {
    return range(figure).map(range -> figure.unit().text(range.median()));
  }
}
