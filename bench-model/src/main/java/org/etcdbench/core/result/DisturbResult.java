package org.etcdbench.core.result;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The events applied to a cluster under load, and their impact on clients.
 *
 * @param steps the steps of all runs, in chronological order
 * @param audit the check for lost writes; null if it could not run
 * @param storage the figures for each database and run; null except in storage tests
 * @param leases the check for lost leases; null unless a disk was stalled
 */
public record DisturbResult(
    List<DisturbStep> steps,
    @Nullable WriteAudit audit,
    @Nullable List<StorageRun> storage,
    @Nullable LeaseAudit leases) {
  public DisturbResult {
    steps = List.copyOf(steps);
    storage = storage == null ? null : List.copyOf(storage);
  }

  /** Returns the check for lost acknowledged writes; empty if it could not run. */
  public Optional<WriteAudit> audited() {
    return Optional.ofNullable(audit);
  }

  public boolean lostWrites() {
    return audit != null && !audit.clean();
  }

  public boolean lostLeases() {
    return leases != null && !leases.clean();
  }
}
