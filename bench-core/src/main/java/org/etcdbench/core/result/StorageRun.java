package org.etcdbench.core.result;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.jspecify.annotations.Nullable;

/**
 * What one run measured on one database.
 *
 * @param database as requested
 * @param run the number of the repetition, from 1
 * @param sizeBytes the size that the members reported at the start
 * @param inUseBytes the part of it that was not free
 * @param phases the undisturbed load, and then each event that succeeded
 * @param memory of each original member; empty if metrics were not read
 */
public record StorageRun(
    Database database,
    int run,
    long sizeBytes,
    long inUseBytes,
    List<Phase> phases,
    List<Memory> memory) {
  public StorageRun {
    Objects.requireNonNull(database, "database is null");
    phases = List.copyOf(phases);
    memory = List.copyOf(memory);
  }

  /** What the cluster did during a phase. */
  public enum Kind {
    /** It served the load and nothing else. */
    STEADY,
    /** A member served large lists in one response each. */
    LIST,
    /** A member served large lists in pages. */
    PAGED_LIST,
    /** All members compacted their history. */
    COMPACTION,
    /** A member was defragmented. */
    DEFRAGMENTATION,
    /** A member started with its data. */
    RESTART,
    /** A new member caught up. */
    JOIN
  }

  /**
   * A period of the run.
   *
   * @param seconds how long it lasted
   * @param workSeconds how long the cluster took: for the median list, until the restarted member
   *     responded, until the new member had caught up, and otherwise the whole phase
   * @param blockedSeconds the longest time in which a member that was defragmented served no
   *     request; null for other phases
   * @param bytes of one list, or that a defragmentation recovered; null for other phases
   * @param requests of the load that were due in it, for each operation
   */
  public record Phase(
      Kind kind,
      double seconds,
      double workSeconds,
      @Nullable Double blockedSeconds,
      @Nullable Long bytes,
      List<Requests> requests) {
    public Phase {
      Objects.requireNonNull(kind, "kind is null");
      requests = List.copyOf(requests);
    }
  }

  /**
   * The requests of one operation in a phase.
   *
   * @param responseMs of those that succeeded, by figure; empty if none did
   */
  public record Requests(
      Operation operation, long ok, long failed, Map<Slo.Figure, Double> responseMs) {
    public Requests {
      Objects.requireNonNull(operation, "operation is null");
      responseMs = Collections.unmodifiableMap(new TreeMap<>(responseMs));
    }
  }

  /**
   * The peaks of a member's memory, which need not have occurred together.
   *
   * @param heapBytes held by the Go runtime
   * @param mappedBytes the rest: the database file's pages and the program, which the kernel can
   *     reclaim
   */
  public record Memory(String member, long residentBytes, long heapBytes, long mappedBytes) {}
}
