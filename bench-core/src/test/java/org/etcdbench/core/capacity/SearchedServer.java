package org.etcdbench.core.capacity;

import static org.etcdbench.core.load.KnownServer.queue;

import java.util.SplittableRandom;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.scenario.Slo;

/** Queues that serve 1,000 requests/s on average, and the rate at which each meets its target. */
enum SearchedServer {
  /** Every request takes 1 ms, so none is late until the queue grows without bound. */
  SHARP_LIMIT("p99<1s", 1000),

  /** Response times of M/M/1 are exponential, so the capacity is μ − ln 100 ÷ 50 ms. */
  EXPONENTIAL_SERVICE("p99<50ms", 908),

  /**
   * Each trial's speed has a standard deviation of 10%. The capacity is that of the median speed:
   * under heavy load, M/D/1 waits like M/M/1 with half the service time, so μ − ln 100 ÷ 200 ms.
   */
  VARYING_SPEED("p99<100ms", 977),

  /**
   * A stall of 50 to 200 ms about every 15 s. It exceeds the limit by 33 ms on average, and makes
   * the requests of 33 ms ÷ (1 − load) late. With random arrivals, that is 1% of them at 745/s.
   */
  STALLS("p99<100ms", 745);

  private static final double SERVICE_PER_SEC = 1000;

  private final String target;
  private final double capacityPerSec;

  SearchedServer(String target, double capacityPerSec) {
    this.target = target;
    this.capacityPerSec = capacityPerSec;
  }

  Slo target() {
    return Slo.parse(target);
  }

  double capacityPerSec() {
    return capacityPerSec;
  }

  /** An idle server for one trial. */
  KnownServer start(SplittableRandom random) {
    return switch (this) {
      case SHARP_LIMIT -> queue(SERVICE_PER_SEC, 0);
      case EXPONENTIAL_SERVICE -> queue(atMs -> SERVICE_PER_SEC / random.nextExponential());
      case VARYING_SPEED -> queue(SERVICE_PER_SEC * Math.exp(0.1 * random.nextGaussian()), 0);
      case STALLS -> stalling(random);
    };
  }

  private static KnownServer stalling(SplittableRandom random) {
    return new KnownServer() {
      private double freeMs;
      private double stallAtMs = 15_000 * random.nextExponential();

      @Override
      public double doneMs(int connection, double nowMs) {
        double startMs = Math.max(freeMs, nowMs);
        while (startMs >= stallAtMs) {
          startMs = Math.max(startMs, stallAtMs + random.nextDouble(50, 200));
          stallAtMs += 15_000 * random.nextExponential();
        }
        freeMs = startMs + 1000 / SERVICE_PER_SEC;
        return freeMs;
      }
    };
  }
}
