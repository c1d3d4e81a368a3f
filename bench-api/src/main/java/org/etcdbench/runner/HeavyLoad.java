package org.etcdbench.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.runner.Excess.Kind;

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
  static List<Excess> inTurn(Plan plan, List<RangeSize> ranges) {
    // one amount of each kind is enough to ask
    Map<Kind, Excess> byKind = new LinkedHashMap<>();
    Stream.concat(
            excess(plan, LoadFootprint.of(plan), GentleLoad.REQUESTS_PER_SEC).stream(),
            ranges.stream().flatMap(range -> range.excess().stream()))
        .forEach(one -> byKind.putIfAbsent(one.kind(), one));
    return List.copyOf(byKind.values());
  }

  /** For tests that run at the same time. */
  static List<Excess> concurrent(Plan plan, Duration length) {
    return excess(plan, LoadFootprint.concurrent(plan, length), MAX_CONCURRENT_PER_SEC);
  }

  /** Empty for a gentle rate. */
  static Optional<Excess> dataRate(double bytesPerSec) {
    return bytesPerSec > MAX_BYTES_PER_SEC
        ? Optional.of(new Excess(Kind.DATA_RATE, Units.bytes((long) bytesPerSec) + "/s of data"))
        : Optional.empty();
  }

  private static List<Excess> excess(Plan plan, LoadFootprint footprint, int maxPerSec) {
    LoadFootprint.Peak peak = footprint.peak();
    List<Excess> excess = new ArrayList<>();
    if (peak.clients() > 0) {
      String clients = Units.groupedCount((long) peak.clients(), "client");
      excess.add(new Excess(Kind.CLIENTS, "full speed with " + clients));
    }
    if (peak.requestsPerSec() > maxPerSec
        || plan.scenarios().stream().anyMatch(HeavyLoad::exceedsRate)) {
      excess.add(new Excess(Kind.RATE, Units.grouped(peak.requestsPerSec(), 0) + " requests/s"));
    }
    if (peak.connections() > MAX_CONNECTIONS) {
      excess.add(new Excess(Kind.CONNECTIONS, Units.number(peak.connections()) + " connections"));
    }
    if (peak.watchers() > MAX_WATCHERS) {
      excess.add(new Excess(Kind.WATCHERS, Units.number(peak.watchers()) + " watchers"));
    }
    if (peak.leases() > MAX_LEASES) {
      excess.add(new Excess(Kind.LEASES, Units.number(peak.leases()) + " leases"));
    } else if (plan.scenarios().stream().anyMatch(HeavyLoad::expiresManyLeases)) {
      excess.add(
          new Excess(
              Kind.LEASES,
              "more than " + GentleLoad.REQUESTS_PER_SEC + " leases that expire at once"));
    }
    // the rate of a closed load is only assumed
    if (peak.clients() == 0) {
      dataRate(peak.bytesPerSec()).ifPresent(excess::add);
    }
    long prefillBytes = footprint.prefill().largestBytes();
    if (prefillBytes > MAX_PREFILL_BYTES) {
      excess.add(new Excess(Kind.PREFILL, "a prefill of " + Units.bytes(prefillBytes)));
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
