package org.etcdbench.diagnose.preflight;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Request;

/**
 * Measures the round trip of a member's cheapest request: sequential serializable reads of a
 * missing key, through the load's driver. This is an upper bound on network latency.
 */
final class RoundTripProbe {
  /** The default request timeout of a run: a member that a run can use does not fail here. */
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Ends the measurement of a slow member, whose batches would take minutes to fill. */
  private static final Duration LIMIT = Duration.ofSeconds(7);

  /** Time for the JIT to compile the client code. */
  private static final Duration WARM_UP = Duration.ofSeconds(1);

  private static final int BATCH = 500;
  private static final Duration BATCH_LIMIT = Duration.ofMillis(500);
  private static final int MIN_BATCH = 20;
  private static final int MAX_BATCHES = 10;

  /** Batches count as steady if their medians differ by at most this fraction. */
  private static final double STEADY = 0.1;

  /** Twice {@link #TIMEOUT}, so that the driver's more precise failure comes first. */
  private static final long WAIT_SECONDS = 2 * TIMEOUT.toSeconds();

  private static final byte[] ABSENT = "/etcd-bench/preflight".getBytes(StandardCharsets.US_ASCII);

  private final Driver driver;
  private final Time time;

  RoundTripProbe(Driver driver, Time time) {
    this.driver = driver;
    this.time = time;
  }

  /** The median and 99th percentile of the round-trip time. */
  record Finding(long p50Ns, long p99Ns) {}

  /** The round trip, and how long the connection and its first request took. */
  record Measured(long connectNs, Finding roundTrip) {}

  /** Thrown when a member does not respond. */
  static final class NoResponseException extends Exception {
    private static final long serialVersionUID = 1L;

    NoResponseException(String message) {
      super(message);
    }
  }

  /**
   * Warms up for a second, then measures batches until the median is steady or the time limit is
   * reached. Returns the figures of the last batch.
   */
  Measured measure(Endpoint endpoint) throws NoResponseException, InterruptedException {
    try (Connection connection = driver.connect(endpoint)) {
      long connectingNs = time.nanoTime();
      await(connection.ready().toCompletableFuture());
      Request request = Request.serializableRange(ABSENT);
      long startedNs = time.nanoTime();
      SortedTimes last = batch(connection, request, startedNs);
      while (time.nanoTime() - startedNs < WARM_UP.toNanos()) {
        last = batch(connection, request, startedNs);
      }
      for (int i = 0; i < MAX_BATCHES && !overdue(startedNs); i++) {
        SortedTimes next = batch(connection, request, startedNs);
        if (overdue(startedNs) && next.count() < last.count()) {
          // Prefer the previous batch to one that the time limit cut short.
          break;
        }
        boolean steady = steady(last.percentileNs(50), next.percentileNs(50));
        last = next;
        if (steady) {
          break;
        }
      }
      return new Measured(
          startedNs - connectingNs, new Finding(last.percentileNs(50), last.percentileNs(99)));
    }
  }

  static boolean steady(long p50Ns, long nextP50Ns) {
    return Math.abs(nextP50Ns - p50Ns) <= STEADY * Math.max(p50Ns, nextP50Ns);
  }

  private boolean overdue(long startedNs) {
    return time.nanoTime() - startedNs >= LIMIT.toNanos();
  }

  /** Times at least one request, continuing until the batch is full or time runs out. */
  private SortedTimes batch(Connection connection, Request request, long measuringSinceNs)
      throws NoResponseException, InterruptedException {
    long[] tookNs = new long[BATCH];
    long startedNs = time.nanoTime();
    int count = 0;
    do {
      tookNs[count++] = ask(connection, request);
    } while (count < BATCH
        && !overdue(measuringSinceNs)
        && (count < MIN_BATCH || time.nanoTime() - startedNs < BATCH_LIMIT.toNanos()));
    return new SortedTimes(Arrays.copyOf(tookNs, count));
  }

  private long ask(Connection connection, Request request)
      throws NoResponseException, InterruptedException {
    CompletableFuture<Long> took = new CompletableFuture<>();
    connection.loop().execute(() -> connection.submit(request, new Stopwatch(took)));
    return await(took);
  }

  /** Times one request from submission to response. */
  private final class Stopwatch implements Completion {
    private final CompletableFuture<Long> took;
    private final long startNs = time.nanoTime();

    Stopwatch(CompletableFuture<Long> took) {
      this.took = took;
    }

    @Override
    public void succeeded() {
      took.complete(time.nanoTime() - startNs);
    }

    @Override
    public void failed(Outcome outcome, String message) {
      // A missing key or a rejection is still a response from the member.
      if (outcome == Outcome.MISSING_KEY || outcome == Outcome.REJECTED) {
        took.complete(time.nanoTime() - startNs);
      } else {
        took.completeExceptionally(new NoResponseException(message));
      }
    }
  }

  private static <T> T await(CompletableFuture<T> future)
      throws NoResponseException, InterruptedException {
    try {
      return future.get(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new NoResponseException(String.valueOf(cause.getMessage()));
    } catch (TimeoutException e) {
      throw new NoResponseException("no response within " + WAIT_SECONDS + " s");
    }
  }
}
