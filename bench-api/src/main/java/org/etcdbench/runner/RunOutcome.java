package org.etcdbench.runner;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultKind;

/**
 * How one plan ended.
 *
 * @param result everything that was measured, also after a failure or an interruption
 * @param failure why it ended early, for the user
 * @param directory where it is saved; empty if nothing was measured, or nothing was saved
 * @param saveErrors files that could not be written, for the user
 */
public record RunOutcome(
    BenchResult result,
    Optional<String> failure,
    Optional<Path> directory,
    List<String> saveErrors) {

  /** Whether there is something to report. A search has an answer even without a trial. */
  public boolean measured() {
    return !result.scenarios().isEmpty() || result.kind() == ResultKind.CAPACITY;
  }
}
