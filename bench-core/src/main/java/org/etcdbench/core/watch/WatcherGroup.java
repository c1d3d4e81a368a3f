package org.etcdbench.core.watch;

import java.util.Arrays;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.driver.WatchConnection;
import org.etcdbench.core.driver.WatchListener;
import org.etcdbench.core.driver.WatchedKeys;
import org.jspecify.annotations.Nullable;

/**
 * The watchers of one connection. Its lock is that connection's alone: another thread takes it only
 * between loads, and to connect anew.
 */
final class WatcherGroup {
  private final Watchers all;
  private final Endpoint endpoint;
  private final int first;

  /** By watcher: the revision of its last event. */
  private final long[] revisions;

  private @Nullable Listener listener;
  private Events events = Events.NONE;

  /**
   * Watchers that are not connected yet.
   *
   * @param first number of the first of them among all
   * @param revision before all writes of the load
   */
  WatcherGroup(Watchers all, Endpoint endpoint, int first, int count, long revision) {
    this.all = all;
    this.endpoint = endpoint;
    this.first = first;
    this.revisions = new long[count];
    Arrays.fill(revisions, revision);
  }

  /**
   * Connects; from the second time on each goes on where it was, and what comes over the earlier
   * connection does not count.
   */
  WatchConnection connect(Driver driver, WatchedKeys keys) {
    Listener next;
    boolean again;
    synchronized (this) {
      again = listener != null;
      next = new Listener(revisions.clone());
      listener = next;
    }
    long oldest = Arrays.stream(next.known).min().orElseThrow();
    return driver.watch(endpoint, again ? keys.since(oldest + 1) : keys, revisions.length, next);
  }

  /** When this returns, those before are told nothing more. */
  synchronized void tell(Events others) {
    events = others;
  }

  private final class Listener implements WatchListener {
    /** By watcher: all begin behind the one that had least, so others are told some again. */
    private final long[] known;

    Listener(long[] known) {
      this.known = known;
    }

    @Override
    public void received(int watcher, long revision, byte[] mark) {
      synchronized (WatcherGroup.this) {
        if (listener == this && revision > known[watcher]) {
          all.received(first + watcher, mark, revision >= revisions[watcher], events);
          revisions[watcher] = Math.max(revision, revisions[watcher]);
        }
      }
    }

    @Override
    public void ended(int watchers, String why) {
      all.lose("watchers on " + endpoint.member() + " were lost: " + why);
    }
  }
}
