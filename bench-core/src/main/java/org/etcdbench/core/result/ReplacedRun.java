package org.etcdbench.core.result;

import java.util.Objects;

/**
 * A run that was spoiled by the environment and repeated. Excluded from all figures.
 *
 * @param reason the evidence about the load generator or a host
 */
public record ReplacedRun(Finding reason, RunResult run) {
  public ReplacedRun {
    Objects.requireNonNull(reason, "reason is null");
    Objects.requireNonNull(run, "run is null");
  }
}
