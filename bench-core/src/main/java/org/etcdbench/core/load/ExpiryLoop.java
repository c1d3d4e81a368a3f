package org.etcdbench.core.load;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.load.coordination.BrokenPromises;
import org.etcdbench.core.load.coordination.MassExpiry;
import org.etcdbench.core.load.record.IterationRecorder;
import org.etcdbench.core.observe.GeneratorProbe;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Expires many leases at once under a concurrent write load. The window runs from the first
 * expected expiry to the last actual one. Writes within it form a separate part of the result.
 */
final class ExpiryLoop implements LoadLoop {
  private static final Duration TICK = Duration.ofMillis(20);

  private final Time time;
  private final Leases leases;
  private final List<Coordinator> coordinators;
  private final Limits limits;
  private final BiFunction<Duration, LoadWatch, LoadLoop> writes;
  private final StopSignal until = new StopSignal();
  private final IterationRecorder recorder = new IterationRecorder();
  private final AtomicLong ended = new AtomicLong();
  private volatile long openedNs;
  private volatile long lastNs;

  /**
   * The leases to expire, each with one key under {@code prefix}.
   *
   * @param ttl the TTL to request
   * @param broken collects guarantee violations
   * @param granted receives the TTL that etcd granted
   * @param spread receives the time between the first and the last of the final renewals
   */
  record Leases(
      long count,
      Duration ttl,
      String prefix,
      BrokenPromises broken,
      Consumer<Duration> granted,
      Consumer<Duration> spread) {}

  /** Stops the write load once all leases have expired. */
  private static final class StopSignal implements LoadWatch {
    private volatile boolean over;

    /** Never stops for late writes, because their delay is the subject of the measurement. */
    @Override
    public boolean patient() {
      return true;
    }

    @Override
    public Optional<StopReason> reasonToStop(long nowNs) {
      return over
          ? Optional.of(new StopReason(StopReason.Kind.DECIDED, "all leases have expired"))
          : Optional.empty();
    }
  }

  /**
   * Creates the loop and takes ownership of the coordinators.
   *
   * @param coordinators renew the leases; the first also grants and watches them
   * @param writes creates the concurrent load for the granted TTL. The load starts at the final
   *     renewal and opens its second window at the first expected expiry.
   */
  ExpiryLoop(
      Time time,
      Leases leases,
      List<Coordinator> coordinators,
      Limits limits,
      BiFunction<Duration, LoadWatch, LoadLoop> writes) {
    this.time = time;
    this.leases = leases;
    this.coordinators = coordinators;
    this.limits = limits;
    this.writes = writes;
  }

  /** Runs until all leases have expired or the iteration is stopped. */
  @Override
  public List<LoopResult> run() {
    GeneratorProbe probe = GeneratorProbe.start(time);
    long startedNs = time.nanoTime();
    Instant openedAt = time.now();
    CompletableFuture<List<LoopResult>> written = new CompletableFuture<>();
    StopReason reason = null;
    int left;
    try (MassExpiry expiry =
        new MassExpiry(
            coordinators, leases.ttl(), leases.prefix(), new Ends(), leases.broken(), time)) {
      try {
        reason = hold(expiry, startedNs);
        Duration ttl = expiry.grantedTtl();
        leases.granted().accept(ttl);
        LoadLoop meanwhile = writes.apply(ttl, until);
        openedNs = time.nanoTime() + ttl.toNanos();
        lastNs = openedNs;
        openedAt = time.now().plus(ttl);
        if (reason == null) {
          written = CompletableFuture.supplyAsync(meanwhile::run, ExpiryLoop::runOnNewThread);
          expiry.letGo();
          leases.spread().accept(expiry.renewalSpread());
          reason = await(expiry, startedNs);
        }
      } catch (InterruptedException e) {
        reason = StopReason.interrupted();
      }
      left = expiry.left();
    }
    until.over = true;
    GeneratorProbe.Stretch cost = probe.lap();
    return List.of(result(openedAt, cost, left, reason, writesOf(written, reason != null)));
  }

  private static void runOnNewThread(Runnable task) {
    Thread thread = new Thread(task, "load-meanwhile");
    thread.setDaemon(true);
    thread.start();
  }

  /** The write load's result from the first expected expiry on; null if unavailable. */
  private @Nullable LoopResult writesOf(
      CompletableFuture<List<LoopResult>> written, boolean stopped) {
    try {
      List<LoopResult> windows =
          written.get(limits.responseTimeout(stopped).toMillis(), TimeUnit.MILLISECONDS);
      return windows.size() < 2 ? null : windows.get(1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    } catch (ExecutionException | TimeoutException e) {
      return null;
    }
  }

  private @Nullable StopReason hold(MassExpiry expiry, long startedNs) throws InterruptedException {
    boolean all = false;
    while (!all) {
      all = expiry.holdMore(leases.count());
      Optional<StopReason> stop = limits.reasonToStop(time.nanoTime() - startedNs);
      if (stop.isPresent()) {
        return stop.get();
      }
    }
    return null;
  }

  private @Nullable StopReason await(MassExpiry expiry, long startedNs)
      throws InterruptedException {
    while (expiry.left() > 0) {
      Optional<StopReason> stop = limits.reasonToStop(time.nanoTime() - startedNs);
      if (stop.isPresent()) {
        return stop.get();
      }
      time.sleep(TICK);
      recorder.collect();
    }
    return null;
  }

  private LoopResult result(
      Instant openedAt,
      GeneratorProbe.Stretch cost,
      int left,
      @Nullable StopReason reason,
      @Nullable LoopResult written) {
    return new LoopResult(
        openedAt,
        Math.max(0, lastNs - openedNs),
        recorder.finish(),
        new GeneratorResult(
            cost.elapsedNs(),
            cost.cpuNs(),
            cost.busiestThreadPct(),
            ended.get(),
            null,
            null,
            null,
            cost.compilationNs(),
            cost.driverCpuNs(),
            0L),
        left,
        reason,
        written == null
            ? List.of()
            : List.of(new LoopResult.Part(written.recording(), written.generator(), null)));
  }

  /** Records each lease's expiry delay as its response time. */
  private final class Ends implements MassExpiry.Ends {
    @Override
    public void ended(long atNs, long lateNs) {
      ended.incrementAndGet();
      lastNs = atNs;
      recorder.record(Outcome.OK, Math.max(0, atNs - openedNs), lateNs, lateNs, 0);
    }

    @Override
    public void failed(Throwable why) {
      recorder.record(GrpcFailures.outcome(why), 0, 0, 0, 0);
      recorder.errorText(GrpcFailures.message(why));
    }
  }
}
