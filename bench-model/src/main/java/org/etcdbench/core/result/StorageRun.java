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
 * The storage measurements of one run on one database.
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
    /** The cluster served only the regular load. */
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
   * @param seconds the duration of the phase
   * @param workSeconds the median list time, the time until a restarted member responded or a new
   *     member caught up, or otherwise the phase duration
   * @param blockedSeconds the longest unresponsive time of a defragmented member; null for other
   *     phases
   * @param bytes the size of one list, or the space reclaimed by defragmentation; null for other
   *     phases
   * @param requests the requests scheduled during the phase, per operation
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
   * @param responseMs response time figures of successful requests; empty if none succeeded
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
