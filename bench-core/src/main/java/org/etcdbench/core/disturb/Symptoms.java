package org.etcdbench.core.disturb;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads outages, errors and response times from a log, in the same way for steps and for
 * undisturbed periods.
 */
final class Symptoms {

  /** A member is failing if it has left a request without a success for this long. */
  private static final long FAILING_NS = Duration.ofMillis(500).toNanos();

  private final RequestLog log;

  /** The times of all successes, and the starts and ends of the load, ascending. */
  private final long[] marksNs;

  Symptoms(RequestLog log, long endNs) {
    this.log = log;
    this.marksNs =
        LongStream.concat(
                LongStream.concat(
                    Arrays.stream(log.successes("", 0, endNs)), log.edges("", 0, endNs)),
                LongStream.of(0, endNs))
            .sorted()
            .toArray();
  }

  /** The times between consecutive successes that overlap a period, at their full length. */
  Stream<Span> gaps(Span period) {
    int found = Arrays.binarySearch(marksNs, period.fromNs());
    int first = Math.max(0, found >= 0 ? found : -found - 2);
    return IntStream.range(first, marksNs.length - 1)
        .takeWhile(i -> marksNs[i] < period.toNs())
        .mapToObj(i -> new Span(marksNs[i], marksNs[i + 1]))
        .filter(
            gap -> gap.toNs() > period.fromNs() && !log.isExcluded("", gap.fromNs(), gap.toNs()));
  }

  /**
   * Reads the requests that were due in a period. A member that was failing at its start is left
   * out until its next success.
   */
  void read(Span period, RequestLog.Reader reader) {
    Map<Integer, Long> backNs = new HashMap<>();
    failingAt(period.fromNs()).forEach(member -> backNs.put(member, Long.MAX_VALUE));
    if (!backNs.isEmpty()) {
      log.read(
          period.fromNs(),
          period.toNs(),
          (member, dueNs, ok, responseNs) -> {
            if (ok) {
              backNs.computeIfPresent(member, (key, atNs) -> Math.min(atNs, dueNs + responseNs));
            }
          });
    }
    log.read(
        period.fromNs(),
        period.toNs(),
        (member, dueNs, ok, responseNs) -> {
          if (dueNs >= backNs.getOrDefault(member, Long.MIN_VALUE)) {
            reader.read(member, dueNs, ok, responseNs);
          }
        });
  }

  private Set<Integer> failingAt(long atNs) {
    Map<Integer, Long> lastDueNs = new HashMap<>();
    Set<Integer> failing = new HashSet<>();
    log.read(
        0,
        atNs - FAILING_NS,
        (member, dueNs, ok, responseNs) -> {
          if (dueNs >= lastDueNs.getOrDefault(member, Long.MIN_VALUE)) {
            lastDueNs.put(member, dueNs);
            if (ok && dueNs + responseNs <= atNs) {
              failing.remove(member);
            } else {
              failing.add(member);
            }
          }
        });
    return failing;
  }
}
