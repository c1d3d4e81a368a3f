package org.etcdbench.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains and renews one user's token. All callers share it, because a login costs the member about
 * 50 ms of CPU. A JWT is renewed well before it expires; a simple token stays valid while in use
 * and is renewed only when rejected.
 */
// a renewal handles its own failures
@SuppressWarnings("FutureReturnValueIgnored")
final class TokenKeeper implements Tokens, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(TokenKeeper.class);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration MIN_RENEWAL_DELAY = Duration.ofSeconds(1);

  /**
   * The renewal delay for a token that appears expired on arrival, which indicates clock skew. If
   * the token really expires sooner, its rejection triggers a renewal.
   */
  private static final Duration CLOCK_SKEW_DELAY = Duration.ofSeconds(30);

  private final Authentication authentication;
  private final Time time;
  private final ScheduledExecutorService renewals =
      new ScheduledThreadPoolExecutor(
          1, TokenKeeper::thread, new ThreadPoolExecutor.DiscardPolicy());

  /** The rejected token that is being replaced. */
  private final AtomicReference<@Nullable String> renewing = new AtomicReference<>();

  /** Callbacks awaiting a new token. Also the lock for token changes, so that none is missed. */
  private final List<Runnable> waiting = new ArrayList<>();

  private volatile @Nullable String current;

  /** Obtains a new token with a blocking login. */
  interface Authentication {
    String token() throws ClusterException;
  }

  TokenKeeper(Authentication authentication, Time time) {
    this.authentication = authentication;
    this.time = time;
  }

  private static Thread thread(Runnable task) {
    Thread thread = new Thread(task, "token-renewal");
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public @Nullable String current() {
    return current;
  }

  /** Gets the first token, unless there is one; blocks. */
  void begin() throws ClusterException {
    if (current == null) {
      replace(null);
    }
  }

  /** Replaces the token, unless another thread already has. Blocks. */
  synchronized void replace(@Nullable String old) throws ClusterException {
    String now = current;
    if (now != null && !now.equals(old)) {
      return;
    }
    String token = authentication.token();
    List<Runnable> due;
    synchronized (waiting) {
      current = token;
      due = List.copyOf(waiting);
      waiting.clear();
    }
    due.forEach(Runnable::run);
    scheduleNext(token);
  }

  @Override
  public void whenReplaced(String token, Runnable then) {
    synchronized (waiting) {
      if (token.equals(current)) {
        waiting.add(then);
        return;
      }
    }
    then.run();
  }

  private void scheduleNext(String token) {
    Optional<Instant> expiry = JwtExpiry.of(token);
    if (expiry.isPresent()) {
      later(token, pauseBeforeNext(time.now(), expiry.get()));
    }
  }

  /** Returns the delay before renewing a newly received token. */
  static Duration pauseBeforeNext(Instant now, Instant expiry) {
    Duration left = Duration.between(now, expiry);
    Duration pause = left.multipliedBy(2).dividedBy(3);
    Duration soonest = left.isNegative() ? CLOCK_SKEW_DELAY : MIN_RENEWAL_DELAY;
    return pause.compareTo(soonest) < 0 ? soonest : pause;
  }

  @Override
  public void refused(String token) {
    if (token.equals(current) && !token.equals(renewing.getAndSet(token))) {
      later(token, Duration.ZERO);
    }
  }

  private void later(String old, Duration pause) {
    renewals.schedule(() -> renew(old), pause.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void renew(String old) {
    try {
      replace(old);
      renewing.updateAndGet(token -> old.equals(token) ? null : token);
    } catch (ClusterException e) {
      log.warn("cannot renew the authentication token, will retry: {}", e.getMessage());
      later(old, RETRY_DELAY);
    }
  }

  @Override
  public void close() {
    renewals.shutdownNow();
  }
}
