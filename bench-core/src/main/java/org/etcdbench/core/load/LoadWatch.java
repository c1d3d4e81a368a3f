package org.etcdbench.core.load;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.workload.Request;

/**
 * Follows an open load request by request, and may end it. Times are in nanoseconds from its
 * beginning. Told by several threads.
 */
public interface LoadWatch {
  /** Nobody follows it. */
  LoadWatch NONE = new LoadWatch() {};

  /** The load begins at this reading of the clock. */
  default void began(long startedNs) {}

  /** A request is due. */
  default void due(long dueNs) {}

  /** A request is about to be sent, and so it is known what it is. */
  default void made(Operation operation, long dueNs) {}

  /**
   * All watchers have been told of a write.
   *
   * @param latencyNs from when it was due
   */
  default void watched(long dueNs, long latencyNs) {}

  /**
   * A request has ended.
   *
   * @param responseNs from when it was due
   */
  default void ended(long dueNs, Outcome outcome, long responseNs) {}

  /**
   * The same, for whoever wants to know more.
   *
   * @param member who was asked
   * @param request belongs to the driver again as soon as this returns
   */
  default void ended(String member, Request request, long dueNs, Outcome outcome, long responseNs) {
    ended(dueNs, outcome, responseNs);
  }

  /** Whether the load goes on however late its requests are. */
  default boolean patient() {
    return false;
  }

  /** Why the load must end now; empty if it need not. */
  default Optional<StopReason> reasonToStop(long nowNs) {
    return Optional.empty();
  }

  /** The targets by which it counts late requests, which other workers must do as well. */
  default List<Slo> tallied() {
    return List.of();
  }

  /** What it has seen, for that of another worker to {@link #add}; when the load is over. */
  default ByteBuffer seen() {
    return ByteBuffer.allocate(0);
  }

  /** Takes what another worker has {@link #seen} of the same load. */
  default void add(ByteBuffer seen) {}
}
