package org.etcdbench.core.load.watch;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.WatchConnection;
import org.etcdbench.core.driver.WatchedKeys;
import org.etcdbench.core.driver.calls.KeyStream;
import org.etcdbench.core.scenario.Watcher;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Keys;
import org.etcdbench.core.workload.WorkerShare;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.core.workload.WriteMark;
import org.jspecify.annotations.Nullable;

/**
 * The watchers of a run, each of which must receive every write of its keys exactly once and in
 * order. Writes may be marked concurrently; other methods must not be called concurrently.
 */
public final class Watchers implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(2);

  private final Time time;
  private final Driver driver;
  private final List<WatchedKeys> sets;
  private final int count;
  private final WorkerShare worker;
  private final Watching watching;

  /** Null if every watcher watches all keys. */
  private final @Nullable Audiences audiences;

  /** The most watchers that receive one write. */
  private final int fanOut;

  private final Watcher[] rows;
  private final Arrivals arrivals;
  private final List<WatcherGroup> groups = new ArrayList<>();
  private final List<KeyWatcherStream> streams = new ArrayList<>();
  private final AtomicLong marked = new AtomicLong();
  private final LongAdder duplicates = new LongAdder();
  private final LongAdder outOfOrder = new LongAdder();
  private final AtomicReference<@Nullable String> lost = new AtomicReference<>();
  private List<WatchConnection> connections = List.of();
  private long missing;

  /** Creates watchers with a separate stream for each of the given key sets. */
  public Watchers(Time time, Driver driver, Watching watching, Workload load, List<Keys> written) {
    this.worker = load.share();
    this.time = time;
    this.driver = driver;
    this.count = worker.of(watching.watchers());
    this.watching = watching;
    this.audiences = watching.keyWatches() == null ? null : new Audiences(count, load);
    this.fanOut = audiences == null ? count : audiences.largest();
    this.rows = watching.rows().toArray(Watcher[]::new);
    this.arrivals = new Arrivals(fanOut);
    this.sets = written.stream().map(set -> under(set).withPrevKv(watching.prevKv())).toList();
  }

  private static WatchedKeys under(Keys written) {
    byte[] from =
        written.prefix().isEmpty()
            ? new byte[1]
            : written.prefix().getBytes(StandardCharsets.UTF_8);
    return new WatchedKeys(from, written.end(), 0);
  }

  /**
   * Distributes the watchers over connections to these members, at most one per watcher.
   *
   * @param revision the cluster's current revision
   * @return completes when all watches are confirmed; fails if any cannot be created
   */
  public CompletableFuture<Void> connect(List<Endpoint> pinned, long revision) {
    int conns = Math.min(count, pinned.size());
    int first = 0;
    for (int i = 0; i < conns; i++) {
      int share = count / conns + (i < count % conns ? 1 : 0);
      groups.add(new WatcherGroup(this, pinned.get(i), first, share, sets, revision));
      first += share;
    }
    return open();
  }

  /**
   * Starts to create the watchers of single keys. The streams take turns with these connections of
   * the lean driver, and end with them. A stream that fails counts as {@link #lost}.
   *
   * @param creations receives the times of each watch's request and confirmation
   */
  public void watchKeysOver(List<Connection> carriers, Events creations) {
    Audiences keys = Objects.requireNonNull(audiences, "the watchers watch all keys");
    int all = Objects.requireNonNull(watching.keyWatches()).streams();
    for (int i = 0; i < all; i++) {
      Connection carrier = carriers.get(i % carriers.size());
      KeyWatcherStream.Place place =
          new KeyWatcherStream.Place(carrier.endpoint().member(), i, all, count);
      KeyWatcherStream stream =
          new KeyWatcherStream(this, keys, place, watching.prevKv(), time, creations);
      streams.add(stream);
      ((KeyStream.Carrier) carrier).open(stream);
    }
  }

  private CompletableFuture<Void> open() {
    connections = groups.stream().flatMap(group -> group.connect(driver).stream()).toList();
    return CompletableFuture.allOf(
        connections.stream()
            .map(one -> one.ready().toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Reconnects all watchers and resumes from their last revisions, as after a client restart. */
  public void rewatch() {
    close();
    var unused =
        open()
            .whenComplete(
                (ready, failure) -> {
                  if (failure != null) {
                    lose(
                        String.valueOf(
                            Objects.requireNonNullElse(failure.getCause(), failure).getMessage()));
                  }
                });
  }

  /** The watcher of each of these rows. */
  public List<Watcher> rowWatchers() {
    return List.of(rows);
  }

  /** Replaces the listener. The old listener is not called after this returns. */
  public void tell(Events events) {
    groups.forEach(group -> group.tell(events));
    streams.forEach(stream -> stream.tell(events));
  }

  /** Marks a value that is about to be written; returns the number of the write. */
  public long mark(byte[] value, long dueNs, long sentNs) {
    long write = marked.getAndIncrement();
    WriteMark.write(value, worker.amongAll(write), dueNs, sentNs);
    return write;
  }

  /** Like {@link #mark(byte[], long, long)}, for a write that only this key's watchers receive. */
  public long mark(byte[] key, byte[] value, long dueNs, long sentNs) {
    long write = mark(value, dueNs, sentNs);
    if (audiences != null) {
      arrivals.limit(write, audiences.size(key));
    }
    return write;
  }

  /** Records that a member acknowledged the write. */
  public void written(long write) {
    arrivals.expect(write);
  }

  void received(int watcher, byte[] mark, boolean inOrder, Events events) {
    long amongAll = WriteMark.index(mark);
    long write = amongAll / worker.workers();
    if (amongAll < 0 || worker.amongAll(write) != amongAll || write >= marked.get()) {
      // Another worker or client wrote this value.
      return;
    }
    int rank = arrivals.add(watcher, write);
    if (rank == 0) {
      duplicates.increment();
    } else if (!inOrder) {
      outOfOrder.increment();
    }
    for (int row = 0; row < rows.length && rank > 0; row++) {
      if (rows[row] == Watcher.EVERY || rows[row].rank(fanOut) == rank) {
        events.arrived(row, WriteMark.dueNs(mark), WriteMark.sentNs(mark), time.nanoTime());
      }
    }
  }

  void lose(String why) {
    lost.compareAndSet(null, why);
  }

  /** The reason why watchers were lost, if any were. */
  public Optional<String> lost() {
    return Optional.ofNullable(lost.get());
  }

  /**
   * Waits until every watcher has received every event, as long as events keep arriving.
   *
   * @param silence the idle time after which outstanding events count as missing
   * @param giveUp aborts the wait without counting events as missing
   * @return false if the wait was aborted or watchers were lost
   */
  public boolean awaitEvents(Duration silence, BooleanSupplier giveUp) throws InterruptedException {
    long heardNs = time.nanoTime();
    long left = arrivals.missing();
    while (left > 0 && time.nanoTime() - heardNs < silence.toNanos()) {
      if (lost().isPresent() || giveUp.getAsBoolean()) {
        return false;
      }
      time.sleep(TICK);
      long before = left;
      left = arrivals.missing();
      heardNs = left == before ? heardNs : time.nanoTime();
    }
    missing = Math.max(missing, left);
    return true;
  }

  /** Describes any missing, duplicated or out-of-order events. */
  public Optional<String> brokenPromises() {
    if (missing + duplicates.sum() + outOfOrder.sum() == 0) {
      return Optional.empty();
    }
    return Optional.of(
        "watch events were not delivered correctly: "
            + missing
            + " missing, "
            + duplicates.sum()
            + " duplicated and "
            + outOfOrder.sum()
            + " out of order"
            + (missing == 0
                ? ""
                : "; a proxy in front of the members may be buffering the stream"));
  }

  @Override
  public void close() {
    connections.forEach(WatchConnection::close);
  }
}
