package org.etcdbench.core.load;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.etcdbench.core.cluster.LateWrites;
import org.etcdbench.core.scenario.Outcome;

/**
 * How long things may take, and who is told of writes that took longer.
 *
 * @param requestTimeout deadline of a request, which the driver keeps
 * @param iteration after which the iteration is cut off
 * @param clusterStop says when the cluster gives no reason to go on
 * @param lateWrites is told of writes that members may still apply
 * @param agreed makes of why this worker would stop, or that it would not, what all workers do
 */
public record Limits(
    Duration requestTimeout,
    Duration iteration,
    Supplier<Optional<String>> clusterStop,
    LateWrites lateWrites,
    UnaryOperator<Optional<StopReason>> agreed) {

  /** What a driver may need beyond its deadline to say that it passed. */
  static final Duration GRACE = Duration.ofSeconds(2);

  /** Of a load that nobody else takes part in. */
  public Limits(
      Duration requestTimeout,
      Duration iteration,
      Supplier<Optional<String>> clusterStop,
      LateWrites lateWrites) {
    this(requestTimeout, iteration, clusterStop, lateWrites, UnaryOperator.identity());
  }

  /** For members that nothing is written to, or that are thrown away. */
  public Limits(
      Duration requestTimeout, Duration iteration, Supplier<Optional<String>> clusterStop) {
    this(requestTimeout, iteration, clusterStop, new LateWrites());
  }

  /** The same for a load that others take part in. */
  public Limits agreedBy(UnaryOperator<Optional<StopReason>> all) {
    return new Limits(requestTimeout, iteration, clusterStop, lateWrites, all);
  }

  /** A request did not succeed, which may have been a write. */
  void failed(boolean write, Outcome outcome) {
    if (write && outcome.mayBeApplied()) {
      lateWrites.expect();
    }
  }

  /**
   * How long to wait for the last answers. Who stops a run does not want to wait for the deadline
   * of its last requests.
   */
  Duration patience(boolean interrupted) {
    return interrupted ? GRACE : requestTimeout.plus(GRACE);
  }

  /** Why an iteration that has lasted for so long must end now; empty if it need not. */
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
