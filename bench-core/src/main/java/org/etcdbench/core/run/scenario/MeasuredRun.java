package org.etcdbench.core.run.scenario;

import java.util.List;
import java.util.function.UnaryOperator;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SharedCluster;

/**
 * The measurements of one run.
 *
 * @param run the totals over all requests
 * @param parts one result per part of the scenario, in order; empty if it has none
 */
public record MeasuredRun(RunResult run, List<RunResult> parts) {

  public MeasuredRun {
    parts = List.copyOf(parts);
  }

  /** Whether the load or its watchers fell behind, in a measured window or before it began. */
  public boolean fellBehind() {
    return run.fellBehind()
        || parts.stream().anyMatch(RunResult::fellBehind)
        || run.has(Finding.Code.OVERLOADED);
  }

  public MeasuredRun with(Finding finding) {
    return each(one -> one.with(finding));
  }

  /** Returns a copy that records its shared cluster. */
  public MeasuredRun on(SharedCluster shared) {
    return each(one -> one.on(shared));
  }

  /** Applies a change to the run and each of its parts. */
  public MeasuredRun each(UnaryOperator<RunResult> change) {
    return new MeasuredRun(change.apply(run), parts.stream().map(change).toList());
  }
}
