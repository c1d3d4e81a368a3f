package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.NS_PER_MS;
import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.derived.StopLimits;
import org.etcdbench.core.util.Units;

/**
 * The probe's reads while an observation's load was paused, and the slow ones that caused each
 * pause. They are the only evidence of what clients saw in that time.
 */
final class PauseReads {
  private final long originNs;
  private final NavigableMap<Long, Long> latenciesNs = new TreeMap<>();

  /**
   * Creates an empty log.
   *
   * @param originNs the clock reading at which the load started
   */
  PauseReads(long originNs) {
    this.originNs = originNs;
  }

  /**
   * Adds the reads that took longer than a limit.
   *
   * @param readsNs each latency, by the clock reading when its read was sent
   */
  void add(Map<Long, Long> readsNs, Duration above) {
    readsNs.forEach(
        (sentNs, tookNs) -> {
          if (tookNs > above.toNanos()) {
            latenciesNs.merge(sentNs - originNs, tookNs, Math::max);
          }
        });
  }

  /** The reads that were sent in a period since the start of the load; empty if there were none. */
  Optional<Latency> in(Span period) {
    long[] tookNs =
        latenciesNs.subMap(period.fromNs(), period.toNs()).values().stream()
            .mapToLong(Long::longValue)
            .toArray();
    return tookNs.length == 0 ? Optional.empty() : Optional.of(Latency.ofValues(tookNs));
  }

  /** Says how long the load was paused, and which limit would keep it running, if any. */
  Finding finding(long pausedNs) {
    long slowestNs = latenciesNs.values().stream().mapToLong(Long::longValue).max().orElse(0);
    return new Finding(
        Finding.Code.LOAD_PAUSED,
        String.format(
            Locale.ROOT,
            "The load was paused for %.1f s because other clients were slow, so outages may have been missed. %s",
            pausedNs / NS_PER_S,
            advice(slowestNs)));
  }

  private static String advice(long slowestNs) {
    String slowest = Units.time(slowestNs / NS_PER_MS);
    String condition =
        slowestNs == 0 ? "To tolerate slower reads" : "If they tolerate reads of " + slowest;
    return StopLimits.above((double) slowestNs, 0)
        .map(
            limit ->
                condition + ", keep it running with --stop-if '" + StopLimits.rule(limit) + "'")
        .orElse(
            "Their reads took up to "
                + slowest
                + ", and "
                + StopLimits.NO_HIGHER
                + ", so make the next change in a quieter period");
  }
}
