package org.etcdbench.core.load;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.workload.Request;

/**
 * Observes each request of an open load, and may stop the load. Times are nanoseconds since the
 * start of the load. Called from multiple threads.
 */
public interface LoadWatch {
  /** An observer that does nothing. */
  LoadWatch NONE = new LoadWatch() {};

  /** Called with the clock reading at which the load starts. */
  default void began(long startedNs) {}

  /** Called when a request becomes due. */
  default void due(long dueNs) {}

  /** Called just before a request is sent, once its operation is known. */
  default void made(Operation operation, long dueNs) {}

  /** Called when all watchers have received a write; latency counts from its due time. */
  default void watched(long dueNs, long latencyNs) {}

  /** Called when a request completes; the response time counts from its due time. */
  default void ended(long dueNs, Outcome outcome, long responseNs) {}

  /**
   * Called when a request to {@code member} completes.
   *
   * @param request valid only during this call, because it is reused
   */
  default void ended(String member, Request request, long dueNs, Outcome outcome, long responseNs) {
    ended(dueNs, outcome, responseNs);
  }

  /** Whether the load continues even if it falls far behind schedule. */
  default boolean patient() {
    return false;
  }

  /** The reason why the load must stop now, if any. */
  default Optional<StopReason> reasonToStop(long nowNs) {
    return Optional.empty();
  }

  /** The SLOs against which every worker must count late requests. */
  default List<Slo> tallied() {
    return List.of();
  }

  /** Serializes the observations after the load, for {@link #add} on another worker. */
  default ByteBuffer seen() {
    return ByteBuffer.allocate(0);
  }

  /** Merges another worker's observations from {@link #seen}. */
  default void add(ByteBuffer seen) {}
}
