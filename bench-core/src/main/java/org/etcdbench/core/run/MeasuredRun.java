package org.etcdbench.core.run;

import java.util.List;
import java.util.function.UnaryOperator;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SharedCluster;

/**
 * What one run measured.
 *
 * @param run the figures of all its requests
 * @param parts those of each of the scenario's parts, in their order; empty if it has none
 */
record MeasuredRun(RunResult run, List<RunResult> parts) {

  MeasuredRun {
    parts = List.copyOf(parts);
  }

  /** The same with one more finding. */
  MeasuredRun with(Finding finding) {
    return each(one -> one.with(finding));
  }

  /** The same, on a cluster that several runs share. */
  MeasuredRun on(SharedCluster shared) {
    return each(one -> one.on(shared));
  }

  /** The same with this change to the run and each of its parts. */
  MeasuredRun each(UnaryOperator<RunResult> change) {
    return new MeasuredRun(change.apply(run), parts.stream().map(change).toList());
  }
}
