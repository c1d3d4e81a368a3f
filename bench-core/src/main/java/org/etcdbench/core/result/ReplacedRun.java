package org.etcdbench.core.result;

import java.util.Objects;

/**
 * A run that was measured again because the environment spoiled it. It is part of no figure.
 *
 * @param reason the evidence about the load generator or a host
 */
public record ReplacedRun(Finding reason, RunResult run) {
  public ReplacedRun {
    Objects.requireNonNull(reason, "reason is null");
    Objects.requireNonNull(run, "run is null");
  }
}
