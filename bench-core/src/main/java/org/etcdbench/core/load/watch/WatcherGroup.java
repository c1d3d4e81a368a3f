package org.etcdbench.core.load.watch;

import java.util.Arrays;
import java.util.List;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.WatchConnection;
import org.etcdbench.core.driver.WatchListener;
import org.etcdbench.core.driver.WatchedKeys;
import org.jspecify.annotations.Nullable;

/**
 * Watchers that share one connection per key set. During a load, only those connections contend for
 * the group's lock, except when reconnecting.
 */
final class WatcherGroup {
  private final Watchers all;
  private final Endpoint endpoint;
  private final int first;
  private final List<Subscription> subscriptions;
  private Events events = Events.NONE;

  /**
   * Creates an unconnected group.
   *
   * @param first the global index of the group's first watcher
   * @param revision a revision before any write of the load
   */
  WatcherGroup(
      Watchers all,
      Endpoint endpoint,
      int first,
      int count,
      List<WatchedKeys> sets,
      long revision) {
    this.all = all;
    this.endpoint = endpoint;
    this.first = first;
    this.subscriptions =
        sets.stream().map(keys -> new Subscription(keys, count, revision)).toList();
  }

  /** Opens the connections. Later calls resume each watcher and ignore the old connections. */
  List<WatchConnection> connect(Driver driver) {
    return subscriptions.stream().map(one -> one.connect(driver)).toList();
  }

  /** Replaces the listener. The old listener is not called after this returns. */
  synchronized void tell(Events others) {
    events = others;
  }

  /** The watches of one set of keys. */
  private final class Subscription {
    private final WatchedKeys keys;

    /** By watcher: the revision of its last event. */
    private final long[] revisions;

    private @Nullable Listener listener;

    Subscription(WatchedKeys keys, int count, long revision) {
      this.keys = keys;
      this.revisions = new long[count];
      Arrays.fill(revisions, revision);
    }

    WatchConnection connect(Driver driver) {
      Listener next;
      boolean again;
      synchronized (WatcherGroup.this) {
        again = listener != null;
        next = new Listener(revisions.clone());
        listener = next;
      }
      long oldest = Arrays.stream(next.known).min().orElseThrow();
      return driver.watch(endpoint, again ? keys.since(oldest + 1) : keys, revisions.length, next);
    }

    private final class Listener implements WatchListener {
      /**
       * Each watcher's revision at reconnect. All resume from the lowest, so replays are skipped.
       */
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
}
