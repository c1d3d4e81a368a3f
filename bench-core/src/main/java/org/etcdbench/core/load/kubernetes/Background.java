package org.etcdbench.core.load.kubernetes;

import static org.etcdbench.core.util.Units.NS_PER_S;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Runs the background requests of all API servers of a load, on one thread. */
// each outcome is recorded where the request is sent
@SuppressWarnings("FutureReturnValueIgnored")
final class Background implements AutoCloseable {
  /** Compaction and the check of the caches both run every five minutes. */
  private static final int HOUSEKEEPING_SECONDS = 300;

  /** A compaction keeps this much history, so that a watcher that lags behind is not canceled. */
  private static final int KEPT_SECONDS = 20;

  private final List<ApiServer> servers;
  private final boolean periodic;
  private final boolean mayCompact;
  private final Time time;
  private final Thread thread = new Thread(this::run, "api-servers");
  private final Deque<Long> recentRevisions = new ArrayDeque<>();
  private final AtomicLong slowestListsNs = new AtomicLong();
  private final AtomicInteger unfinishedLists = new AtomicInteger();
  private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
  private volatile boolean housekept;

  /** With {@code periodic}, the housekeeping follows the clock instead of a phase of the load. */
  Background(List<ApiServer> servers, boolean periodic, boolean mayCompact, Time time) {
    this.servers = servers;
    this.periodic = periodic;
    this.mayCompact = mayCompact;
    this.time = time;
    thread.setDaemon(true);
  }

  /** Starts at a revision that the cluster has reached. */
  void start(long revision) {
    recentRevisions.add(revision);
    thread.start();
  }

  private void run() {
    long startNs = time.nanoTime();
    try {
      for (long second = 0; ; second++) {
        tick(second);
        time.sleepUntil(startNs + TimeUnit.SECONDS.toNanos(second + 1));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sends the requests that are due in this second. */
  synchronized void tick(long second) {
    servers.forEach(server -> server.tick(second));
    recentRevisions.addLast(servers.stream().mapToLong(ApiServer::revision).max().orElseThrow());
    if (recentRevisions.size() > KEPT_SECONDS) {
      recentRevisions.removeFirst();
    }
    // Run mid-period, so that any five minutes include one housekeeping round.
    if (periodic && second % HOUSEKEEPING_SECONDS == HOUSEKEEPING_SECONDS / 2) {
      housekeep();
    }
  }

  /** One server compacts the history, and all of them check their caches. */
  synchronized void housekeep() {
    housekept = true;
    if (mayCompact) {
      recentRevisions.stream()
          .filter(revision -> revision > 0)
          .findFirst()
          .ifPresent(
              revision ->
                  servers
                      .get(0)
                      .compact(revision)
                      .exceptionally(
                          why -> failed("compact the history", GrpcFailures.message(why))));
    }
    listAll();
  }

  /** Every server lists everything that it caches. */
  synchronized void listAll() {
    long startNs = time.nanoTime();
    for (ApiServer server : servers) {
      unfinishedLists.incrementAndGet();
      server
          .listAll()
          .thenRun(() -> slowestListsNs.accumulateAndGet(time.nanoTime() - startNs, Math::max))
          .exceptionally(
              why ->
                  failed(
                      "list its keys", String.valueOf(Throwables.getRootCause(why).getMessage())))
          .thenRun(unfinishedLists::decrementAndGet);
    }
  }

  private @Nullable Void failed(String task, String why) {
    failure.compareAndSet(null, "an API server could not " + task + ": " + why);
    return null;
  }

  /** The first list or compaction that failed, or that outlasted the load. */
  Optional<String> failure() {
    return Optional.ofNullable(failure.get())
        .or(
            () ->
                unfinishedLists.get() == 0 || periodic
                    ? Optional.empty()
                    : Optional.of(
                        "an API server had not finished listing its keys when the load ended"));
  }

  /** Describes the completed background work, as clauses. */
  List<String> report() {
    List<String> parts = new ArrayList<>();
    if (slowestListsNs.get() > 0) {
      parts.add(
          String.format(
              Locale.ROOT,
              "an API server needed up to %.1f s to list all its keys",
              slowestListsNs.get() / NS_PER_S));
    }
    if (housekept && !mayCompact) {
      parts.add("the history was not compacted, because that needs --allow-compact");
    }
    return parts;
  }

  @Override
  public void close() {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread);
    servers.forEach(ApiServer::close);
  }
}
