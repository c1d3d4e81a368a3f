package org.etcdbench.core.run.prefill;

import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;

/** A rate that a test reaches even on a small cluster, and that its prefill may therefore use. */
final class AssumedRate {
  private static final double PUT_MS = 1.0;
  private static final double PUT_MS_PER_MEMBER = 0.3;
  private static final double RANGE_MS = 0.6;
  private static final double MAX_PUTS_PER_SEC = 6_000;
  private static final double MAX_RANGES_PER_SEC = 12_000;

  /** Listing this many keys costs as much as one single-key range request. */
  private static final double KEYS_LIKE_A_RANGE = 50;

  private AssumedRate() {}

  /** Returns requests per second. */
  static double perSec(Scenario scenario) {
    boolean put = scenario.writes();
    double requestMs = put ? PUT_MS + PUT_MS_PER_MEMBER * scenario.members() : RANGE_MS;
    double mostReads = MAX_RANGES_PER_SEC / (1 + scenario.listed().orElse(0) / KEYS_LIKE_A_RANGE);
    double most = put ? MAX_PUTS_PER_SEC / Math.sqrt(scenario.members()) : mostReads;
    // an open load uses a request count only for warm-up, which runs at its initial rate
    return scenario.load() instanceof ClosedLoad closed
        ? Math.min(most, closed.clients() * 1000 / requestMs)
        : ((OpenLoad) scenario.load()).warmupPerSec();
  }
}
