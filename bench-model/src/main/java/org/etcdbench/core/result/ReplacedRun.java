package org.etcdbench.core.result;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A run that was measured again, because the environment spoiled it or its repetition was not
 * finished. It is part of no figure, apart from what is {@code kept}.
 *
 * @param reason the evidence about the load generator, a host or the interruption
 * @param kept null unless resuming dropped the run
 */
public record ReplacedRun(Finding reason, RunResult run, @Nullable Kept kept) {
  public ReplacedRun {
    Objects.requireNonNull(reason, "reason is null");
    Objects.requireNonNull(run, "run is null");
  }

  /**
   * What a dropped run showed about the cluster. Its replacement cannot undo that.
   *
   * @param findings they count in the verdict of the test
   * @param errors failed requests that neither the interruption nor the load generator explains
   * @param whole whether the run was neither cut short nor spoiled, so that its figures can miss a
   *     target
   */
  public record Kept(List<Finding> findings, long errors, boolean whole) {
    public Kept {
      findings = List.copyOf(findings);
      if (errors < 0) {
        throw new IllegalArgumentException("errors must be >= 0, got: " + errors);
      }
    }
  }

  /** The findings and errors that still count; empty unless resuming dropped the run. */
  public Optional<Kept> evidence() {
    return Optional.ofNullable(kept);
  }
}
