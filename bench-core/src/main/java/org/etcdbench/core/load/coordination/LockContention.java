package org.etcdbench.core.load.coordination;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.driver.coordination.Coordinator.Place;
import org.etcdbench.core.time.Time;

/**
 * Runs contending clients on locks and elections. Each holder reads its key's revision, as it would
 * for a fencing token, and then releases.
 */
final class LockContention {
  private final Time time;
  private final BrokenPromises broken;
  private final Map<String, LockState> states = new ConcurrentHashMap<>();

  LockContention(Time time, BrokenPromises broken) {
    this.time = time;
    this.broken = broken;
  }

  /** The acquire and release calls of a lock or election. */
  interface Protocol {
    CompletableFuture<Place> enter(String name, long lease);

    CompletableFuture<Void> leave(Place held);
  }

  static Protocol locks(Coordinator coordinator) {
    return new Protocol() {
      @Override
      public CompletableFuture<Place> enter(String name, long lease) {
        return coordinator.lock(name, lease);
      }

      @Override
      public CompletableFuture<Void> leave(Place held) {
        return coordinator.unlock(held);
      }
    };
  }

  static Protocol elections(Coordinator coordinator) {
    return new Protocol() {
      @Override
      public CompletableFuture<Place> enter(String name, long lease) {
        return coordinator.campaign(name, lease);
      }

      @Override
      public CompletableFuture<Void> leave(Place held) {
        return coordinator.resign(held);
      }
    };
  }

  /**
   * Acquires and releases the named lock or election once.
   *
   * @return the handover time in nanoseconds, available after the release
   */
  CompletableFuture<Long> take(
      Protocol protocol, Coordinator coordinator, String name, long lease) {
    LockState state = states.computeIfAbsent(name, unknown -> new LockState(name, broken));
    long requestedNs = time.nanoTime();
    return protocol
        .enter(name, lease)
        .thenCompose(
            held -> {
              long tookNs = state.acquired(requestedNs, time.nanoTime());
              return coordinator
                  .revision(held)
                  .thenAccept(state::checkRevision)
                  .whenComplete((known, failure) -> state.released(time.nanoTime()))
                  .thenCompose(known -> protocol.leave(held))
                  .thenApply(released -> tookNs);
            });
  }
}
