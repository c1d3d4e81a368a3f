package org.etcdbench.report.scaleout;

import java.util.function.ToDoubleBiFunction;
import java.util.function.UnaryOperator;
import org.etcdbench.core.result.member.Quorum;

/**
 * The predicted mean latency of some writes, for which causes and remedies can be found.
 *
 * @param subject names these writes at the start of a sentence
 * @param inRunMs the latency in any cluster, according to one run of the model
 */
record WriteLatency(
    WriteModel model, String subject, ToDoubleBiFunction<RunModel, Quorum> inRunMs) {
  static WriteLatency toLeader(WriteModel model) {
    return new WriteLatency(model, "Writes to the leader", RunModel::predictedMs);
  }

  /** The latency after a change of the measured cluster, in one run. */
  double ms(RunModel run, UnaryOperator<Quorum> change) {
    return inRunMs.applyAsDouble(run, change.apply(run.timings()));
  }

  /** The latency after a change of the measured cluster, over all runs. */
  double meanMs(UnaryOperator<Quorum> change) {
    return model.mean(run -> ms(run, change));
  }
}
