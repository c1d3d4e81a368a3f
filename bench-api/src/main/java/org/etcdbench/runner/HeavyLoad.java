package org.etcdbench.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * Decides whether a plan exceeds the limits of the {@linkplain GentleLoad gentle load}. Each method
 * lists what exceeds them, so an empty list means that the plan is gentle.
 */
final class HeavyLoad {
  /** An observation sends gentle writes and gentle reads at the same time. */
  private static final int MAX_CONCURRENT_PER_SEC = 2 * GentleLoad.REQUESTS_PER_SEC;

  private static final int MAX_CONNECTIONS = 100;
  private static final int MAX_WATCHERS = 100;
  private static final int MAX_LEASES = 1_000;
  private static final long MAX_BYTES_PER_SEC = 2L << 20;
  private static final long MAX_PREFILL_BYTES = 64L << 20;

  private HeavyLoad() {}

  /** For tests that run one after the other, and read these ranges of existing keys. */
  static List<String> inTurn(Plan plan, List<ExistingRanges.Sized> ranges) {
    double readBytesPerSec =
        ranges.stream().mapToDouble(ExistingRanges.Sized::loadedBytesPerSec).max().orElse(0);
    return excess(plan, LoadFootprint.of(plan), GentleLoad.REQUESTS_PER_SEC, readBytesPerSec);
  }

  /** For tests that run at the same time. */
  static List<String> concurrent(Plan plan, Duration length) {
    return excess(plan, LoadFootprint.concurrent(plan, length), MAX_CONCURRENT_PER_SEC, 0);
  }

  private static List<String> excess(
      Plan plan, LoadFootprint footprint, int maxPerSec, double readBytesPerSec) {
    LoadFootprint.Peak peak = footprint.peak();
    List<String> excess = new ArrayList<>();
    if (peak.clients() > 0) {
      excess.add("full speed with " + Units.groupedCount((long) peak.clients(), "client"));
    }
    if (peak.requestsPerSec() > maxPerSec
        || plan.scenarios().stream().anyMatch(HeavyLoad::exceedsRate)) {
      excess.add(Units.grouped(peak.requestsPerSec(), 0) + " requests/s");
    }
    if (peak.connections() > MAX_CONNECTIONS) {
      excess.add(Units.number(peak.connections()) + " connections");
    }
    if (peak.watchers() > MAX_WATCHERS) {
      excess.add(Units.number(peak.watchers()) + " watchers");
    }
    if (peak.leases() > MAX_LEASES) {
      excess.add(Units.number(peak.leases()) + " leases");
    } else if (plan.scenarios().stream().anyMatch(HeavyLoad::expiresManyLeases)) {
      excess.add("more than " + GentleLoad.REQUESTS_PER_SEC + " leases that expire at once");
    }
    double bytesPerSec = Math.max(peak.bytesPerSec(), readBytesPerSec);
    // the rate of a closed load is only assumed
    if (bytesPerSec > MAX_BYTES_PER_SEC && peak.clients() == 0) {
      excess.add(Units.bytes((long) bytesPerSec) + "/s of data");
    }
    if (footprint.prefill().largestBytes() > MAX_PREFILL_BYTES) {
      excess.add("a prefill of " + Units.bytes(footprint.prefill().largestBytes()));
    }
    return excess;
  }

  /** An operation that needs several raft entries counts once for each. */
  private static boolean exceedsRate(Scenario test) {
    int entries = Math.max(1, test.sent().operation().raftEntries());
    return test.load() instanceof OpenLoad load
        && load.peakPerSec() * entries > GentleLoad.REQUESTS_PER_SEC;
  }

  private static boolean expiresManyLeases(Scenario test) {
    return test.operation().endsLeasesAtOnce()
        && test.data().keySpace() > GentleLoad.REQUESTS_PER_SEC;
  }
}
