package org.etcdbench.core.coordination;

import static org.etcdbench.core.internal.Units.NS_PER_S;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.driver.coordination.Coordinator.Granted;
import org.etcdbench.core.time.Time;

/**
 * Has the holder of a lock die while another client waits for it: he renews his lease once more,
 * and then does nothing, not even let go.
 */
final class Takeover {

  private final Coordinator coordinator;
  private final Terms terms;
  private final Time time;
  private final GrantedLeases granted;

  /**
   * Over this connection.
   *
   * @param granted gets the leases of those who die, in case that they outlive the load
   */
  Takeover(Coordinator coordinator, Terms terms, GrantedLeases granted) {
    this.coordinator = coordinator;
    this.terms = terms;
    this.time = terms.time();
    this.granted = granted;
  }

  /**
   * Carries it out.
   *
   * @param name of a lock that nobody else uses
   * @param heir lease of who waits
   * @return how long nobody was there to use the lock, in nanoseconds
   */
  CompletableFuture<Long> run(String name, long heir) {
    return coordinator
        .grant(terms.ttlSeconds())
        .thenCompose(
            mortal -> {
              granted.add(mortal.id(), time.nanoTime());
              return coordinator
                  .lock(name, mortal.id())
                  .thenCompose(held -> inherit(name, mortal, heir));
            });
  }

  private CompletableFuture<Long> inherit(String name, Granted mortal, long heir) {
    CompletableFuture<Coordinator.Place> inherited = coordinator.lock(name, heir);
    long renewingNs = time.nanoTime();
    return coordinator
        .keepAlive(mortal.id())
        .thenCompose(
            renewed -> {
              long diedNs = time.nanoTime();
              return inherited.thenCompose(
                  held -> {
                    long takenNs = time.nanoTime();
                    check(name, takenNs - renewingNs);
                    return coordinator.unlock(held).thenApply(left -> takenNs - diedNs);
                  });
            });
  }

  private void check(String name, long afterNs) {
    if (afterNs < terms.ttl().toNanos()) {
      terms
          .broken()
          .add(
              String.format(
                  Locale.ROOT,
                  "%s was granted to another client %.1f s after its holder renewed a lease"
                      + " with a TTL of %d s",
                  name,
                  afterNs / NS_PER_S,
                  terms.ttlSeconds()));
    }
  }
}
