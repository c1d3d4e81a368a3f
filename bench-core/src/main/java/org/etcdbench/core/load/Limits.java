package org.etcdbench.core.load;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.etcdbench.cluster.LateWrites;
import org.etcdbench.core.scenario.Outcome;

/**
 * The timeouts and stop conditions of a load.
 *
 * @param requestTimeout the request deadline, enforced by the driver
 * @param iteration the maximum length of an iteration
 * @param clusterStop supplies a reason if the cluster's state requires a stop
 * @param lateWrites notified of failed writes that members may still apply
 * @param agreed maps this worker's stop decision to the joint decision of all workers
 */
public record Limits(
    Duration requestTimeout,
    Duration iteration,
    Supplier<Optional<String>> clusterStop,
    LateWrites lateWrites,
    UnaryOperator<Optional<StopReason>> agreed) {

  /** Extra time for a driver to report an expired deadline. */
  static final Duration GRACE = Duration.ofSeconds(2);

  /** Returns a copy that coordinates stop decisions with other workers. */
  public Limits agreedBy(UnaryOperator<Optional<StopReason>> all) {
    return new Limits(requestTimeout, iteration, clusterStop, lateWrites, all);
  }

  /** Records a failed write that the cluster may still apply; ignores other outcomes. */
  void failed(boolean write, Outcome outcome) {
    if (write && outcome.mayBeApplied()) {
      lateWrites.expect();
    }
  }

  /** How long to wait for the last responses. An interrupted run does not wait for deadlines. */
  Duration responseTimeout(boolean interrupted) {
    return interrupted ? GRACE : requestTimeout.plus(GRACE);
  }

  /** The reason why the iteration must stop now, if any. */
  Optional<StopReason> reasonToStop(long elapsedNs) {
    Optional<String> cluster = clusterStop.get();
    if (cluster.isPresent()) {
      return Optional.of(new StopReason(StopReason.Kind.CLUSTER, cluster.get()));
    }
    return elapsedNs <= iteration.toNanos()
        ? Optional.empty()
        : Optional.of(
            new StopReason(
                StopReason.Kind.LIMIT,
                "the iteration reached its time limit of " + iteration.toSeconds() + " s"));
  }
}
