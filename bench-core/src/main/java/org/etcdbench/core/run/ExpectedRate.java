package org.etcdbench.core.run;

import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;

/**
 * The rate that a test is expected to reach, for estimates before anything is measured. The figures
 * are those of results/reference: local members with a fast disk, on 2 CPUs.
 */
final class ExpectedRate {
  private static final double WRITE_MS = 0.25;
  private static final double WRITE_MS_PER_MEMBER = 0.25;
  private static final double LINEARIZABLE_MS = 0.37;
  private static final double SERIALIZABLE_MS = 0.16;

  /** Concurrent requests share syncs and packets: 100 clients get 7.6 times the rate of one. */
  private static final double CLIENTS_EXPONENT = 0.44;

  private static final int SATURATING_CLIENTS = 1000;

  /** Listing this many keys costs as much as one single-key range request. */
  private static final double KEYS_LIKE_A_RANGE = 50;

  private ExpectedRate() {}

  /** Returns requests per second. */
  static double perSec(Scenario test) {
    if (!(test.load() instanceof ClosedLoad closed)) {
      // an open load uses a request count only for warm-up, which runs at its initial rate
      return ((OpenLoad) test.load()).warmupPerSec();
    }
    return 1000
        / aloneMs(test)
        * Math.pow(Math.min(closed.clients(), SATURATING_CLIENTS), CLIENTS_EXPONENT);
  }

  private static double aloneMs(Scenario test) {
    if (test.writes()) {
      return WRITE_MS + WRITE_MS_PER_MEMBER * test.members();
    }
    return (test.consistency() == Consistency.SERIALIZABLE ? SERIALIZABLE_MS : LINEARIZABLE_MS)
        * (1 + test.listed().orElse(0) / KEYS_LIKE_A_RANGE);
  }
}
