package org.etcdbench.core.run.prefill;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;

/**
 * The data that managed members start with. Large data is built once and reused.
 *
 * @param loads the workloads whose keys are included
 * @param sets the keys of the loads and of the events
 */
public record InitialData(Optional<Database> database, List<Workload> loads, List<KeySet> sets) {
  /** Below this, starting the member that builds a database takes longer than writing the keys. */
  public static final long LARGE_BYTES = 32L << 20;

  /** A set that takes one request for each key is slow to write at any size. */
  private static final long LARGE_BACKLOG = 20_000;

  /** Part of each cached file's name; change it whenever the same description gives other data. */
  private static final String LAYOUT = "1";

  /**
   * The data of loads that share one cluster and one database.
   *
   * @param ofEvents further keys, which no load uses
   */
  public static InitialData of(List<Scenario> scenarios, List<KeySet> ofEvents) {
    Map<String, Workload> byPrefix = new LinkedHashMap<>();
    scenarios.stream()
        .filter(
            scenario ->
                scenario.driver() != DriverKind.LOOPBACK && !scenario.operation().catchesUp())
        .flatMap(scenario -> new Workload(scenario, "").toPrefill().stream())
        .forEach(set -> byPrefix.putIfAbsent(set.keys().prefix(), set));
    List<Workload> loads = List.copyOf(byPrefix.values());
    return new InitialData(
        scenarios.get(0).stored(),
        loads,
        Stream.concat(loads.stream().map(KeySet::of), ofEvents.stream()).toList());
  }

  /** Whether the data takes long to write, so that it is not left to the prefill. */
  public boolean large() {
    return database.isPresent()
        || keyBytes() >= LARGE_BYTES
        || sets.stream().anyMatch(set -> set.singly() && set.data().keySpace() >= LARGE_BACKLOG);
  }

  /** Whether the data is built once and copied. */
  public boolean restored() {
    return large() && sets.stream().noneMatch(KeySet::grown);
  }

  private double keyBytes() {
    return sets.stream().mapToDouble(KeySet::bytes).sum();
  }

  /** A lower bound of the database's size. */
  public long bytes() {
    return Math.max((long) keyBytes(), database.map(Database::sizeBytes).orElse(0L));
  }

  /** Returns a cache key that identifies the data. */
  public String describe() {
    return Stream.of(
            Stream.of(LAYOUT),
            database.map(Database::id).stream(),
            sets.stream().map(KeySet::describe))
        .flatMap(parts -> parts)
        .collect(Collectors.joining(" "));
  }

  /** Writes the data to an empty cluster. */
  public void writeTo(ControlPlane control, PrefillListener listener, Time time)
      throws ClusterException, InterruptedException {
    listener.prefilling(0, bytes());
    FillProgress progress = new FillProgress(listener, time);
    try (BulkWriter writer =
        new BulkWriter(
            control,
            written ->
                progress.report(
                    database.isEmpty() ? written : control.statuses().get(0).dbSizeBytes(),
                    (double) bytes()))) {
      if (database.isPresent()) {
        new DatabaseFiller(database.get(), control, writer, time).write(sets);
        return;
      }
      for (KeySet set : sets) {
        writer.write(set);
      }
    }
  }
}
