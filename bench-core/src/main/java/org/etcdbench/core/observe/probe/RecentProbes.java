package org.etcdbench.core.observe.probe;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.util.Median;

/** A sliding window of probes for evaluating percentiles. Not thread-safe. */
final class RecentProbes {
  /** The window size, chosen so that one probe is 1%. */
  static final int WINDOW_SIZE = 100;

  /** The minimum sample size assumed when computing a percentile. */
  private static final int MIN_SAMPLES = 10;

  /** A single slow response may be noise, such as a pause of this process. */
  private static final int MIN_SLOW = 2;

  private final Deque<Probe> probes = new ArrayDeque<>();

  void add(Probe probe) {
    if (probes.size() == WINDOW_SIZE) {
      probes.removeFirst();
    }
    probes.addLast(probe);
  }

  /**
   * Describes how the limit is exceeded, if it is. Pending probes count with their elapsed time.
   */
  Optional<String> violation(LatencyLimit limit, long nowNs) {
    List<Probe> slow = exceeding(limit, probes, nowNs);
    return slow.isEmpty() ? Optional.empty() : Optional.of(sentence(limit, slow, nowNs));
  }

  /** The probes that were slower than the limit; empty if it tolerates that many. */
  static List<Probe> exceeding(LatencyLimit limit, Collection<Probe> probes, long nowNs) {
    long limitNs = limit.limit().toNanos();
    List<Probe> slow = probes.stream().filter(probe -> probe.tookNs(nowNs) > limitNs).toList();
    int percentile = limit.percentile();
    double tolerated =
        Math.max(MIN_SAMPLES, probes.size())
            * (LatencyLimit.MAX - percentile)
            / (double) WINDOW_SIZE;
    int minSlow = percentile == LatencyLimit.MAX ? 1 : MIN_SLOW;
    return slow.size() > tolerated && slow.size() >= minSlow ? slow : List.of();
  }

  private String sentence(LatencyLimit limit, List<Probe> slow, long nowNs) {
    Comparator<Probe> byTime = Comparator.comparingLong(probe -> probe.tookNs(nowNs));
    Probe slowest = slow.stream().max(byTime).orElseThrow();
    Probe median = Median.lower(probes, byTime);
    return String.format(
        Locale.ROOT,
        "%d of the last %d probe reads exceeded stop-if %s: max %.0f ms (member %s), median %.1f ms",
        slow.size(),
        probes.size(),
        limit,
        slowest.tookNs(nowNs) / NS_PER_MS,
        slowest.member(),
        median.tookNs(nowNs) / NS_PER_MS);
  }
}
