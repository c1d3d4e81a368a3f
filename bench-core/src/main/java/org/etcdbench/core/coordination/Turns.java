package org.etcdbench.core.coordination;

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
final class Turns {
  private final Time time;
  private final BrokenPromises broken;
  private final Map<String, Line> lines = new ConcurrentHashMap<>();

  Turns(Time time, BrokenPromises broken) {
    this.time = time;
    this.broken = broken;
  }

  /** The acquire and release calls of a lock or election. */
  interface Contest {
    CompletableFuture<Place> enter(String name, long lease);

    CompletableFuture<Void> leave(Place held);
  }

  static Contest locks(Coordinator coordinator) {
    return new Contest() {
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

  static Contest elections(Coordinator coordinator) {
    return new Contest() {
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
  CompletableFuture<Long> take(Contest contest, Coordinator coordinator, String name, long lease) {
    Line line = lines.computeIfAbsent(name, unknown -> new Line(name, broken));
    long askedNs = time.nanoTime();
    return contest
        .enter(name, lease)
        .thenCompose(
            held -> {
              long tookNs = line.taken(askedNs, time.nanoTime());
              return coordinator
                  .revision(held)
                  .thenAccept(line::numbered)
                  .whenComplete((known, failure) -> line.left(time.nanoTime()))
                  .thenCompose(known -> contest.leave(held))
                  .thenApply(left -> tookNs);
            });
  }
}
