package org.etcdbench.core.result;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What was done to a cluster under load, and what its clients noticed.
 *
 * @param steps of all runs, in the order of time
 * @param audit what became of the writes that members had acknowledged; null if nobody could ask,
 *     see {@link #audited}
 * @param storage the figures of each database and run; null unless the run sized a cluster by its
 *     data
 */
public record DisturbResult(
    List<DisturbStep> steps, @Nullable WriteAudit audit, @Nullable List<StorageRun> storage) {
  public DisturbResult {
    steps = List.copyOf(steps);
    storage = storage == null ? null : List.copyOf(storage);
  }

  /** Of events alone. */
  public DisturbResult(List<DisturbStep> steps, @Nullable WriteAudit audit) {
    this(steps, audit, null);
  }

  /** What became of the writes that members had acknowledged; empty if nobody could ask. */
  public Optional<WriteAudit> audited() {
    return Optional.ofNullable(audit);
  }
}
