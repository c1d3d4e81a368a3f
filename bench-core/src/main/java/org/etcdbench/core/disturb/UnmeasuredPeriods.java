package org.etcdbench.core.disturb;

import com.google.common.collect.ImmutableSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Finds the periods in which a quorum served, but no client of a load was connected to it. Their
 * lack of successes says nothing about the cluster.
 */
final class UnmeasuredPeriods {
  /** Members resume, and are polled, at slightly different times after a real outage. */
  static final long MARGIN_NS = Duration.ofMillis(200).toNanos();

  private final RequestLog log;
  private final Set<String> connected;
  private final NavigableMap<Long, Set<String>> quorums;
  private final RequestLog audit;

  /** See {@link RequestLog#markUnmeasured}. */
  UnmeasuredPeriods(RequestLog log, NavigableMap<Long, Set<String>> quorums, RequestLog audit) {
    this.log = log;
    this.connected = ImmutableSet.copyOf(log.members());
    this.quorums = quorums;
    this.audit = audit;
  }

  /** The periods until the end of the load. Times without a quorum are never among them. */
  List<Span> until(long endNs) {
    if (quorums.values().stream().allMatch(connected::containsAll)) {
      return List.of();
    }
    LongStream.Builder due = LongStream.builder();
    log.read(
        0,
        endNs,
        (member, dueNs, ok, responseNs) -> {
          if (!ok || responseNs > MARGIN_NS) {
            due.add(dueNs);
          }
        });
    long[] unservedNs = due.build().sorted().toArray();
    return new Symptoms(log, endNs)
        .gaps(new Span(0, endNs))
        .filter(gap -> gap.lengthNs() > MARGIN_NS)
        .filter(gap -> unserved(gap, unservedNs).filter(this::servedElsewhere).isPresent())
        .flatMap(
            gap ->
                withQuorum(new Span(noticedNs(gap, unservedNs), gap.toNs()), quorum -> true)
                    .stream())
        .toList();
  }

  /** The part of a gap in which requests were not served. At a low rate, a gap may have none. */
  private static Optional<Span> unserved(Span gap, long[] ascendingNs) {
    int first = position(ascendingNs, gap.fromNs());
    int last = position(ascendingNs, gap.toNs() - MARGIN_NS) - 1;
    return first < last
        ? Optional.of(new Span(ascendingNs[first], ascendingNs[last]))
        : Optional.empty();
  }

  /**
   * When the first request was not served. The gap itself begins before its event, at the last
   * success.
   */
  private static long noticedNs(Span gap, long[] ascendingNs) {
    return ascendingNs[position(ascendingNs, gap.fromNs())];
  }

  private static int position(long[] ascending, long value) {
    int found = Arrays.binarySearch(ascending, value);
    return found >= 0 ? found : -found - 1;
  }

  /** A member with a stalled disk still reports its status, so audited writes count as well. */
  private boolean servedElsewhere(Span period) {
    if (withQuorum(period, quorum -> Collections.disjoint(quorum, connected)).stream()
        .anyMatch(span -> span.lengthNs() > MARGIN_NS)) {
      return true;
    }
    Set<Integer> serving = new HashSet<>();
    audit.read(
        period.fromNs(),
        period.toNs(),
        (member, dueNs, ok, responseNs) -> {
          if (ok && dueNs + responseNs < period.toNs()) {
            serving.add(member);
          }
        });
    // if a connected member served them, the failures are those of the load's operation
    return !serving.isEmpty()
        && connected.stream()
            .map(audit::numberOf)
            .noneMatch(member -> serving.stream().anyMatch(member::test));
  }

  /** The parts of a period that had such a quorum. */
  private List<Span> withQuorum(Span period, Predicate<Set<String>> wanted) {
    List<Span> parts = new ArrayList<>();
    long firstNs = Objects.requireNonNullElse(quorums.floorKey(period.fromNs()), period.fromNs());
    quorums
        .subMap(firstNs, period.toNs())
        .forEach(
            (fromNs, quorum) -> {
              if (!quorum.isEmpty() && wanted.test(quorum)) {
                long toNs = Objects.requireNonNullElse(quorums.higherKey(fromNs), period.toNs());
                parts.add(
                    new Span(Math.max(fromNs, period.fromNs()), Math.min(toNs, period.toNs())));
              }
            });
    return parts;
  }
}
