package org.etcdbench.core.plan;

import java.time.Duration;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;

/**
 * The rate that a test is expected to reach, for estimates before anything is measured. The figures
 * are typical of local members with a fast disk, on 2 CPUs.
 */
public final class ExpectedRate {
  private static final double WRITE_MS = 0.25;
  private static final double WRITE_MS_PER_MEMBER = 0.25;
  private static final double LINEARIZABLE_MS = 0.37;
  private static final double SERIALIZABLE_MS = 0.16;

  /** Concurrent requests share syncs and packets: 100 clients get 7.6 times the rate of one. */
  private static final double CLIENTS_EXPONENT = 0.44;

  private static final int SATURATING_CLIENTS = 1000;

  /** Listing this many keys costs as much as one single-key range request. */
  private static final double KEYS_LIKE_A_RANGE = 50;

  /** A member sends about 100,000 events per second to watchers of single keys. */
  private static final double EVENT_MS = 0.01;

  /** The share of the other clients whose commit precedes that of an STM transaction. */
  private static final double AHEAD_SHARE = 0.6;

  /** etcd syncs the watch of a client that waits for a lock every 100 ms. */
  private static final double LOCKS_PER_CLIENT_PER_SEC = 10;

  private ExpectedRate() {}

  /** Returns requests per second. */
  public static double perSec(Scenario test) {
    if (!(test.load() instanceof ClosedLoad closed)) {
      // an open load uses a request count only for warm-up, which runs at its initial rate
      return ((OpenLoad) test.load()).warmupPerSec();
    }
    double perSec =
        1000
            / aloneMs(test)
            * Math.pow(Math.min(closed.clients(), SATURATING_CLIENTS), CLIENTS_EXPONENT);
    return test.stm()
        .filter(stm -> closed.clients() > 1)
        .map(stm -> contended(perSec, stm, closed.clients(), test.data().keySpace()))
        .orElse(perSec);
  }

  /** Estimates the duration of one warm-up iteration. */
  public static Duration warmupTime(Scenario test) {
    return Duration.ofMillis(Math.round(1000 * seconds(test, test.warmup().length())));
  }

  /** Estimates the duration of one iteration. */
  public static double seconds(Scenario test, IterationLength length) {
    if (length instanceof IterationLength.Requests requests) {
      return requests.count() / perSec(test);
    }
    Duration time =
        length instanceof IterationLength.Steady steady
            ? steady.window().plus(steady.window().dividedBy(2))
            : ((IterationLength.Time) length).duration();
    return time.toMillis() / 1e3;
  }

  private static double contended(double perSec, Stm stm, int clients, long keySpace) {
    if (stm.locks()) {
      return Math.min(perSec, LOCKS_PER_CLIENT_PER_SEC * clients);
    }
    double overlap =
        stm.mayConflict() ? Math.min(1, (double) stm.keys() * stm.writes() / keySpace) : 0;
    return perSec / (1 + AHEAD_SHARE * (clients - 1) * overlap);
  }

  private static double aloneMs(Scenario test) {
    double writeMs = WRITE_MS + WRITE_MS_PER_MEMBER * test.members();
    if (test.stm().isPresent()) {
      Stm stm = test.stm().get();
      return (stm.keys() + 1) * SERIALIZABLE_MS
          + (stm.isolation().readsOneRevision() ? LINEARIZABLE_MS : 0)
          + stm.raftEntries() * writeMs;
    }
    if (test.writes()) {
      return writeMs + (test.keyWatches().isPresent() ? test.eventsPerWrite() * EVENT_MS : 0);
    }
    return (test.consistency() == Consistency.SERIALIZABLE ? SERIALIZABLE_MS : LINEARIZABLE_MS)
        * (1 + test.listed().orElse(0) / KEYS_LIKE_A_RANGE);
  }
}
