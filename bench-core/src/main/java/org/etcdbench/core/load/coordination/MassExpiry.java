package org.etcdbench.core.load.coordination;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Grants many leases with one key each, then stops renewing them so that they expire together. One
 * thread drives this class; callbacks arrive on other threads.
 */
// Revoking a lost lease is best effort.
@SuppressWarnings("FutureReturnValueIgnored")
public final class MassExpiry implements AutoCloseable {
  /** Safely below etcd's limit on operations per transaction. */
  private static final int BATCH_SIZE = 100;

  private final Coordinator coordinator;
  private final List<Coordinator> renewers;
  private final Duration requestedTtl;
  private final String prefix;
  private final Ends ends;
  private final Time time;
  private final BrokenPromises broken;
  private final LeaseCleanup cleanup;
  private final Map<String, HeldLease> held = new ConcurrentHashMap<>();

  /** Decremented after {@link #ends} is notified, so a caller that sees 0 has every result. */
  private final AtomicInteger unreported = new AtomicInteger();

  private volatile Duration ttl;
  private long asked;
  private long renewedNs;
  private Duration renewalSpread = Duration.ZERO;

  /** Receives exactly one outcome for each lease. */
  public interface Ends {
    /**
     * Called when the lease's key is deleted.
     *
     * @param atNs the clock reading
     * @param lateNs the delay past the expected expiry; 0 if within the renewal's round trip
     */
    void ended(long atNs, long lateNs);

    /** Called when a lease could not be granted or renewed. */
    void failed(Throwable why);
  }

  /** A lease and the request and response times of its last renewal. */
  private static final class HeldLease {
    final long id;
    private long askedNs;
    private long renewedNs;

    HeldLease(long id, long askedNs, long renewedNs) {
      this.id = id;
      renewed(askedNs, renewedNs);
    }

    synchronized void renewed(long asked, long answered) {
      askedNs = asked;
      renewedNs = answered;
    }

    synchronized long askedNs() {
      return askedNs;
    }

    synchronized long renewedNs() {
      return renewedNs;
    }
  }

  /** Uses one renewal stream per coordinator, and the first coordinator for all other calls. */
  public MassExpiry(
      List<Coordinator> coordinators,
      Duration ttl,
      String prefix,
      Ends ends,
      BrokenPromises broken,
      Time time) {
    this.broken = broken;
    this.renewers = List.copyOf(coordinators);
    this.coordinator = renewers.get(0);
    this.requestedTtl = ttl;
    this.ttl = ttl;
    this.prefix = prefix;
    this.ends = ends;
    this.time = time;
    this.cleanup = new LeaseCleanup(time);
    this.renewedNs = time.nanoTime();
  }

  /**
   * Grants the next batch of leases with their keys, and renews existing leases when due.
   *
   * @param most the target number of leases
   * @return whether the target is reached, counting failed grants
   */
  public boolean holdMore(long most) throws InterruptedException {
    long to = Math.min(most, asked + BATCH_SIZE);
    grant(asked, to);
    asked = to;
    if (time.nanoTime() - renewedNs > ttl.toNanos() / 3) {
      renewedNs = time.nanoTime();
      renewAll();
    }
    return asked == most;
  }

  private void grant(long from, long to) throws InterruptedException {
    List<CompletableFuture<?>> calls = new ArrayList<>();
    Map<String, HeldLease> granted = new ConcurrentHashMap<>();
    for (long i = from; i < to; i++) {
      String key = prefix + String.format(Locale.ROOT, "%08d", i);
      long askedNs = time.nanoTime();
      calls.add(
          coordinator
              .grant(requestedTtl.toSeconds())
              .thenAccept(
                  lease -> {
                    ttl = Duration.ofSeconds(lease.ttlSeconds());
                    HeldLease one = new HeldLease(lease.id(), askedNs, time.nanoTime());
                    granted.put(key, one);
                    unreported.incrementAndGet();
                    held.put(key, one);
                  })
              .exceptionally(this::fail));
    }
    await(calls);
    List<String> keys = new ArrayList<>();
    List<Long> ids = new ArrayList<>();
    granted.forEach(
        (key, lease) -> {
          keys.add(key);
          ids.add(lease.id);
        });
    if (!keys.isEmpty()) {
      await(List.of(coordinator.attach(keys, ids).exceptionally(why -> lose(keys, why))));
    }
  }

  private @Nullable Void lose(List<String> keys, Throwable why) {
    keys.forEach(key -> lose(key, why));
    return null;
  }

  private @Nullable Void loseAll(Throwable why) {
    return lose(List.copyOf(held.keySet()), why);
  }

  private @Nullable Void lose(String key, Throwable why) {
    HeldLease lost = held.remove(key);
    if (lost != null) {
      coordinator.revoke(lost.id);
      fail(why);
      unreported.decrementAndGet();
    }
    return null;
  }

  private @Nullable Void fail(Throwable why) {
    ends.failed(why);
    return null;
  }

  private void renewAll() throws InterruptedException {
    List<CompletableFuture<?>> calls = new ArrayList<>();
    List<HeldLease> leases = List.copyOf(held.values());
    held.forEach(
        (key, lease) -> {
          long askedNs = time.nanoTime();
          calls.add(
              renewers
                  .get(calls.size() % renewers.size())
                  .keepAlive(lease.id)
                  .thenRun(() -> lease.renewed(askedNs, time.nanoTime()))
                  .exceptionally(why -> lose(key, why)));
        });
    await(calls);
    LongSummaryStatistics renewed =
        leases.stream().mapToLong(HeldLease::renewedNs).summaryStatistics();
    renewalSpread = Duration.ofNanos(leases.isEmpty() ? 0 : renewed.getMax() - renewed.getMin());
  }

  /**
   * The TTL that etcd granted, which is at least 1.5 election timeouts. Before the first grant, it
   * is the requested TTL.
   */
  public Duration grantedTtl() {
    return ttl;
  }

  /** The time between the first and the last response in the latest round of renewals. */
  public Duration renewalSpread() {
    return renewalSpread;
  }

  private static void await(List<CompletableFuture<?>> calls) throws InterruptedException {
    try {
      CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new)).get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("unexpected failure outside an individual request", e);
    }
  }

  /** Starts watching for deletions and renews every lease for the last time. */
  public void letGo() throws InterruptedException {
    await(
        List.of(
            coordinator
                .deletions(prefix, this::deleted, this::loseAll)
                .handle((begun, why) -> why == null ? null : loseAll(why))));
    renewAll();
  }

  private void deleted(String key) {
    long nowNs = time.nanoTime();
    HeldLease lease = held.remove(key);
    if (lease == null) {
      return;
    }
    if (nowNs - lease.askedNs() < ttl.toNanos()) {
      broken.add(
          String.format(
              Locale.ROOT,
              "a lease with a TTL of %d s expired %.1f s after it was renewed",
              ttl.toSeconds(),
              (nowNs - lease.askedNs()) / NS_PER_S));
    }
    ends.ended(nowNs, Math.max(0, nowNs - lease.renewedNs() - ttl.toNanos()));
    unreported.decrementAndGet();
  }

  /** The number of leases that have not yet expired or failed. */
  public int left() {
    return unreported.get();
  }

  /** Revokes the remaining leases, which then count neither as expired nor as failed. */
  @Override
  public void close() {
    long[] leases = held.values().stream().mapToLong(lease -> lease.id).toArray();
    // the watch reports a revoked lease just like one that expired early
    held.clear();
    cleanup.await(Revocation.of(coordinator, LongStream.of(leases)));
    renewers.forEach(Coordinator::close);
  }
}
