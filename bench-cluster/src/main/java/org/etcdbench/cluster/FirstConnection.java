package org.etcdbench.cluster;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Opens a channel's first connection, outside the deadline of any request.
 *
 * <p>A new JVM needs about a second of CPU time for its first TLS handshake, which can take ten
 * seconds on a busy machine. That must not count against the member. The limit is therefore counted
 * in ticks of the channel's event loop, which do not advance while the loop is busy or has no CPU.
 */
final class FirstConnection {
  private static final Duration TICK = Duration.ofMillis(100);

  private FirstConnection() {}

  /**
   * Completes when the channel has connected or failed to connect; a call on it then reports any
   * failure. Fails with {@code DEADLINE_EXCEEDED} if neither happens.
   *
   * @param loop the channel's event loop
   */
  // the callback only cancels the ticks
  @SuppressWarnings("FutureReturnValueIgnored")
  static CompletableFuture<Void> of(
      ManagedChannel channel, ScheduledExecutorService loop, Duration limit) {
    CompletableFuture<Void> attempt = new CompletableFuture<>();
    ConnectivityState state = channel.getState(true);
    if (state == ConnectivityState.IDLE) {
      channel.notifyWhenStateChanged(state, () -> completeAfterConnecting(channel, attempt));
    } else {
      completeAfterConnecting(channel, attempt);
    }
    if (attempt.isDone()) {
      return attempt;
    }
    AtomicLong ticksLeft = new AtomicLong(limit.dividedBy(TICK));
    Runnable tick =
        () -> {
          if (ticksLeft.decrementAndGet() == 0) {
            attempt.completeExceptionally(Status.DEADLINE_EXCEEDED.asRuntimeException());
          }
        };
    Future<?> ticks =
        loop.scheduleWithFixedDelay(tick, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
    attempt.whenComplete((nothing, failure) -> ticks.cancel(false));
    return attempt;
  }

  private static void completeAfterConnecting(
      ManagedChannel channel, CompletableFuture<Void> attempt) {
    if (channel.getState(false) == ConnectivityState.CONNECTING) {
      channel.notifyWhenStateChanged(ConnectivityState.CONNECTING, () -> attempt.complete(null));
    } else {
      attempt.complete(null);
    }
  }
}
