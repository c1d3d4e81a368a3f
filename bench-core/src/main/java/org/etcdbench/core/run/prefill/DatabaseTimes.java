package org.etcdbench.core.run.prefill;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.plan.Script;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.Scenario;

/**
 * Estimates the time that large data adds to a run. The rates are those of local members on two
 * CPUs ({@code bench-jmh/storage}).
 *
 * @param bytes of one member's database; 0 if the data is too small to be restored
 * @param revisions that it holds
 */
public record DatabaseTimes(double bytes, double revisions, int members) {
  private static final double BUILD_BYTES_PER_SEC = 100e6;
  private static final double BUILD_REVISIONS_PER_SEC = 100e3;
  private static final double COPY_BYTES_PER_SEC = 250e6;
  private static final double LOAD_REVISIONS_PER_SEC = 500e3;
  private static final double COMPACTED_REVISIONS_PER_SEC = 25e3;
  private static final double DEFRAGMENTED_BYTES_PER_SEC = 100e6;
  private static final double SNAPSHOT_BYTES_PER_SEC = 70e6;

  /** Starting and stopping the member that builds a database, or restarting a cluster. */
  private static final double START_SECONDS = 3;

  /** A stored revision's key, record and share of a partly filled page, relative to its value. */
  private static final double RECORD_BYTES = 150;

  private static final double PACKING = 1.2;

  /** Returns the estimates for loads that share one cluster. */
  public static DatabaseTimes of(List<Scenario> scenarios) {
    Scenario first = scenarios.get(0);
    List<Data> sets =
        scenarios.stream()
            .flatMap(ScenarioWrites::prefilled)
            .filter(set -> set.existing() == null)
            .toList();
    double ownBytes =
        sets.stream()
            .mapToDouble(set -> set.keySpace() * (set.keySizeBytes() + set.meanValueBytes()))
            .sum();
    if (first.stored().isEmpty() && ownBytes < InitialData.LARGE_BYTES) {
      return new DatabaseTimes(0, 0, first.members());
    }
    double bytes = Math.max(PACKING * ownBytes, first.stored().map(Database::sizeBytes).orElse(0L));
    double stored =
        first
            .stored()
            .map(
                database ->
                    (bytes - PACKING * ownBytes)
                        / (PACKING * (database.valueSizeBytes() + RECORD_BYTES)))
            .orElse(0.0);
    return new DatabaseTimes(
        bytes, stored + sets.stream().mapToDouble(Data::keySpace).sum(), first.members());
  }

  boolean restored() {
    return bytes > 0;
  }

  /** Returns the time to build the database if it is not cached. */
  public Duration build() {
    return duration(
        restored()
            ? START_SECONDS + bytes / BUILD_BYTES_PER_SEC + revisions / BUILD_REVISIONS_PER_SEC
            : 0);
  }

  /** Returns the time to copy the database to all members and load it. */
  public Duration restore(boolean grows) {
    double load = members * revisions / LOAD_REVISIONS_PER_SEC;
    return duration(
        members * bytes / COPY_BYTES_PER_SEC
            + load
            + (grows && restored() ? START_SECONDS + load : 0));
  }

  /** How much longer the events take than on an empty database. */
  public Duration events(Script script) {
    return duration(
        script.events().stream()
            .mapToDouble(
                event ->
                    switch (event.action()) {
                      case COMPACT -> revisions / COMPACTED_REVISIONS_PER_SEC;
                      case DEFRAGMENT -> bytes / DEFRAGMENTED_BYTES_PER_SEC;
                      case RESTART -> revisions / LOAD_REVISIONS_PER_SEC;
                      case UPGRADE -> members * revisions / LOAD_REVISIONS_PER_SEC;
                      case ADD, REPLACE, SNAPSHOT -> bytes / SNAPSHOT_BYTES_PER_SEC;
                      default -> 0;
                    })
            .sum());
  }

  private static Duration duration(double seconds) {
    return Duration.ofMillis(Math.round(1000 * seconds));
  }
}
