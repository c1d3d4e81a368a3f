package org.etcdbench.api;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.runner.RunOutcome;
import org.etcdbench.runner.RunRefusedException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a benchmark cannot be run, or when requests failed. The message gives the reason. If
 * custom code failed, the cause is its first {@link AssertionError}, or else its first exception.
 */
public final class BenchException extends RuntimeException {
  private final transient @Nullable Result partial;

  BenchException(String message, @Nullable Throwable cause) {
    this(message, cause, null);
  }

  private BenchException(String message, @Nullable Throwable cause, @Nullable Result partial) {
    super(message, cause);
    this.partial = partial;
  }

  /** Returns the result up to the failure, or empty if nothing was measured. */
  public Optional<Result> partialResult() {
    return Optional.ofNullable(partial);
  }

  /** Throws unless the outcome is complete and saved. An interrupted thread stays interrupted. */
  static void requireComplete(RunOutcome outcome, CodeFailures failures) {
    List<String> problems = new ArrayList<>();
    boolean interrupted = outcome.result().status() == BenchResult.Status.INTERRUPTED;
    if (interrupted) {
      Thread.currentThread().interrupt();
      problems.add("interrupted");
    }
    outcome.failure().ifPresent(problems::add);
    outcome.result().disturbed().stream()
        .flatMap(disturbed -> disturbed.steps().stream())
        .forEach(
            step -> step.failed().ifPresent(why -> problems.add(step.event() + " failed: " + why)));
    problems.addAll(outcome.saveErrors());
    if (!problems.isEmpty()) {
      Optional<Throwable> cause = failures.ofSetUp().or(failures::ofCalls);
      throw new BenchException(
          new ProgramHints(cause.map(Throwable::toString).stream().toList())
              .reword(String.join("; ", problems)),
          interrupted ? new InterruptedException() : cause.orElse(null),
          outcome.measured() ? new Result(outcome.result(), outcome.directory(), failures) : null);
    }
  }

  /** An action that can fail with a cluster error, an I/O error or an interrupt. */
  interface Work<T> {
    T get() throws ClusterException, IOException, InterruptedException;
  }

  /** Runs the action and wraps its checked exceptions. Preserves the thread's interrupt status. */
  static <T> T unchecked(Work<T> work) {
    try {
      return work.get();
    } catch (RunRefusedException e) {
      throw e.withMessage(ProgramHints.PLAIN.reword(String.valueOf(e.getMessage())));
    } catch (ClusterException | IOException e) {
      throw new BenchException(ProgramHints.PLAIN.reword(String.valueOf(e.getMessage())), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BenchException("interrupted", e);
    } catch (LinkageError e) {
      throw LibraryCheck.explain(e);
    }
  }
}
