package org.etcdbench.core.load;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;

/** A simulated server whose speed is known. Times are milliseconds since the start of the load. */
@FunctionalInterface
public interface KnownServer {
  /** When a request that arrives now on this connection completes. */
  double doneMs(int connection, double nowMs);

  /** Whether the next request on this connection ends with an error. */
  default boolean fails(int connection) {
    return false;
  }

  /** Every request takes this long, so clients complete together. */
  static KnownServer fixed(double ms) {
    return (connection, nowMs) -> nowMs + ms;
  }

  /** Like {@link #fixed}, but longer first requests spread the clients evenly. */
  static KnownServer apart(double ms, int clients) {
    return (connection, nowMs) -> nowMs + ms + (nowMs == 0 ? ms * connection / clients : 0);
  }

  /** All waiting requests complete at the next multiple of the period, in random order. */
  static KnownServer groupCommit(double periodMs, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    double phase = random.nextDouble();
    return (connection, nowMs) ->
        (Math.floor(nowMs / periodMs + phase) + 1 - phase + random.nextDouble(0.001, 0.003))
            * periodMs;
  }

  /** Serves one request at a time, and then delays its response. */
  static KnownServer queue(double perSec, double delayMs) {
    return queue(atMs -> perSec).then(fixed(delayMs));
  }

  /** Serves one request at a time, at a rate that depends on the time. */
  static KnownServer queue(DoubleUnaryOperator perSecAtMs) {
    double[] freeMs = {0};
    return (connection, nowMs) -> {
      double startMs = Math.max(freeMs[0], nowMs);
      freeMs[0] = startMs + 1000 / perSecAtMs.applyAsDouble(startMs);
      return freeMs[0];
    };
  }

  /** A queue that is slower for a while after each of these times, as during a compaction. */
  static KnownServer slowedQueue(double perSec, double slowPerSec, double forMs, double... fromMs) {
    return queue(
        atMs ->
            Arrays.stream(fromMs).anyMatch(ms -> ms <= atMs && atMs < ms + forMs)
                ? slowPerSec
                : perSec);
  }

  /** A queue that works only in the first eighth of every 100 ms, like a member under a quota. */
  static KnownServer throttled(double perSec) {
    double quotaMs = 12.5;
    KnownServer running = queue(8 * perSec, 0);
    return (connection, nowMs) -> {
      double workedMs = Math.floor(nowMs / 100) * quotaMs + Math.min(quotaMs, nowMs % 100);
      double doneMs = running.doneMs(connection, workedMs);
      return Math.floor(doneMs / quotaMs) * 100 + doneMs % quotaMs;
    };
  }

  /** The logarithm of the delay has a standard deviation of 1. */
  static KnownServer logNormal(double medianMs, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return (connection, nowMs) -> nowMs + medianMs * Math.exp(random.nextGaussian());
  }

  static KnownServer hanging() {
    return fixed(Double.POSITIVE_INFINITY);
  }

  /** Each request goes on to another server. */
  default KnownServer then(KnownServer next) {
    return (connection, nowMs) -> next.doneMs(connection, doneMs(connection, nowMs));
  }

  /** This share of the requests goes to another server. */
  default KnownServer sometimes(double share, KnownServer other, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return (connection, nowMs) ->
        (random.nextDouble() < share ? other : this).doneMs(connection, nowMs);
  }

  /** Every third connection goes to another member. */
  default KnownServer withThirdMember(KnownServer other) {
    return (connection, nowMs) -> (connection % 3 == 2 ? other : this).doneMs(connection, nowMs);
  }

  /** Everything stands still for a while. */
  default KnownServer stalled(double atMs, double forMs) {
    return (connection, nowMs) -> {
      double doneMs = doneMs(connection, nowMs < atMs ? nowMs : Math.max(atMs, nowMs - forMs));
      return doneMs < atMs ? doneMs : doneMs + forMs;
    };
  }

  /** The requests of every third connection fail. */
  default KnownServer withFailingThird() {
    KnownServer times = this;
    return new KnownServer() {
      @Override
      public double doneMs(int connection, double nowMs) {
        return times.doneMs(connection, nowMs);
      }

      @Override
      public boolean fails(int connection) {
        return connection % 3 == 2;
      }
    };
  }
}
