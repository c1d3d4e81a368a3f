package org.etcdbench.core.load.watch;

import org.etcdbench.core.driver.calls.KeyStream;
import org.etcdbench.core.time.Time;

/**
 * The watchers of single keys on one stream. The streams take turns with the run's watchers, so
 * this one has every {@code streams}th. During a load, only its connection takes the stream's lock.
 */
final class KeyWatcherStream implements KeyStream {
  private final Watchers all;
  private final Audiences audiences;
  private final Place place;
  private final boolean prevKv;
  private final Time time;
  private final Events creations;

  /** By watcher: the revision of its last event. */
  private final long[] revisions;

  private Events events = Events.NONE;
  private long requestedNs;

  /**
   * Where a stream is.
   *
   * @param index its number among the streams, from 0
   */
  record Place(String member, int index, int streams, int allWatchers) {
    int watchers() {
      return (allWatchers - index + streams - 1) / streams;
    }

    int amongAll(int watcher) {
      return index + watcher * streams;
    }
  }

  /**
   * Creates an unopened stream.
   *
   * @param creations receives the times of each watch's request and confirmation
   */
  KeyWatcherStream(
      Watchers all, Audiences audiences, Place place, boolean prevKv, Time time, Events creations) {
    this.all = all;
    this.audiences = audiences;
    this.place = place;
    this.prevKv = prevKv;
    this.time = time;
    this.creations = creations;
    this.revisions = new long[place.watchers()];
  }

  /** Replaces the listener. The old listener is not called after this returns. */
  synchronized void tell(Events others) {
    events = others;
  }

  @Override
  public int watchers() {
    return revisions.length;
  }

  @Override
  public int keyBytes() {
    return audiences.keyBytes();
  }

  @Override
  public boolean prevKv() {
    return prevKv;
  }

  @Override
  public byte[] requesting(int watcher) {
    byte[] key = audiences.key(place.amongAll(watcher));
    requestedNs = time.nanoTime();
    return key;
  }

  @Override
  public void confirmed() {
    creations.arrived(0, requestedNs, requestedNs, time.nanoTime());
  }

  @Override
  public synchronized void received(int watcher, long revision, byte[] mark) {
    all.received(
        audiences.seat(place.amongAll(watcher)), mark, revision >= revisions[watcher], events);
    revisions[watcher] = Math.max(revision, revisions[watcher]);
  }

  @Override
  public void ended(String why) {
    all.lose("watchers on " + place.member() + " were lost: " + why);
  }
}
