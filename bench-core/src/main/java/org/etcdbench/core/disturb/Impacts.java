package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.NS_PER_MS;
import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Median;
import org.jspecify.annotations.Nullable;

/**
 * Computes a step's impact on the clients of one operation. Times are in nanoseconds since the load
 * started.
 *
 * @param test see {@link RequestImpact#test}
 */
record Impacts(Operation operation, RequestLog log, @Nullable String test) {
  /** Recovery requires this many consecutive seconds of normal latency. */
  static final int STEADY_SECONDS = 5;

  /** Latency is normal up to this multiple of the earlier median. */
  static final double TOLERANCE = 1.25;

  /** The minimum tolerance, because noise can exceed 25% of an idle cluster's median. */
  private static final long NOISE_NS = Duration.ofMillis(1).toNanos();

  /** A meaningful p99 needs at least ten requests above it. */
  private static final int MIN_FOR_P99 = 1000;

  /** The share of undisturbed seconds whose median latency counts as usual. */
  private static final double USUAL_SECONDS = 0.9;

  private static final Map<Slo.Figure, Double> QUANTILES =
      Map.of(
          Slo.Figure.P50,
          0.5,
          Slo.Figure.P90,
          0.9,
          Slo.Figure.P99,
          0.99,
          Slo.Figure.P999,
          0.999,
          Slo.Figure.MAX,
          1.0);

  private static final Duration MIN_DISTURBED = Duration.ofSeconds(10);
  private static final long SECOND_NS = Duration.ofSeconds(1).toNanos();

  /**
   * Computes the impact of a step that may slow down only one member.
   *
   * @param affected the member whose latency must recover; empty for all members together
   */
  RequestImpact of(Span baseline, long calmFromNs, long atNs, long untilNs, String affected) {
    long[] before = responses(calmFromNs, atNs);
    Impacts recovering = only(affected);
    long usualNs = recovering.usualNs(baseline, calmFromNs, atNs);
    long limitNs = Math.max(Math.round(TOLERANCE * usualNs), usualNs + NOISE_NS);
    long pausedNs = log.pausedNs(atNs, untilNs);
    long unmeasuredNs = log.unmeasuredNs(atNs, untilNs);
    OptionalLong recoveredNs = recovering.recovered(limitNs, atNs, untilNs);
    boolean recoveryKnown =
        recoveredNs.isPresent() || (usualNs > 0 && recovering.endsSlow(limitNs, atNs, untilNs));
    Span gap = longestGap("", atNs, untilNs);
    Map<String, Double> ofMembers = new LinkedHashMap<>();
    for (String member : log.members()) {
      ofMembers.put(member, longestGap(member, atNs, untilNs).lengthNs() / NS_PER_MS);
    }
    long disturbedUntilNs = Math.min(untilNs, disturbedUntilNs(atNs, recoveredNs.orElse(untilNs)));
    Map<String, Long> down = new LinkedHashMap<>();
    for (String member : log.members()) {
      long[] ofMember = log.failures(member, atNs, untilNs);
      if (2 * ofMember[0] > ofMember[1]) {
        down.put(member, ofMember[0]);
      }
    }
    long[] counts = new long[4];
    log.read(
        atNs,
        untilNs,
        (member, dueNs, ok, responseNs) -> {
          counts[0]++;
          counts[1] += ok ? 0 : 1;
          counts[2] = Math.max(counts[2], responseNs);
          counts[3] += dueNs >= gap.fromNs() && dueNs < gap.toNs() ? 1 : 0;
        });
    return new RequestImpact(
        operation,
        gap.lengthNs() / NS_PER_MS,
        ofMembers,
        counts[3],
        counts[1],
        down,
        counts[0],
        counts[2] / NS_PER_MS,
        before.length == 0 ? null : median(before) / NS_PER_MS,
        p99(before),
        p99(responses(atNs, disturbedUntilNs)),
        p99(responses(disturbedUntilNs, untilNs)),
        recoveredNs.isPresent() ? (recoveredNs.getAsLong() - atNs) / NS_PER_S : null,
        null,
        pausedNs == 0 ? null : pausedNs / NS_PER_S,
        recoveryKnown ? null : true,
        test,
        unmeasuredNs == 0 ? null : unmeasuredNs / NS_PER_S);
  }

  private long usualNs(Span baseline, long calmFromNs, long atNs) {
    return Math.max(
        median(responses(calmFromNs, atNs)),
        Variation.quantile(
            Arrays.stream(mediansNs(baseline.fromNs(), baseline.toNs()))
                .filter(ns -> ns < Long.MAX_VALUE),
            USUAL_SECONDS));
  }

  /** The impacts on the clients of one member, or of all for an empty name. */
  Impacts only(String member) {
    return member.isEmpty() ? this : new Impacts(operation, log.only(member), test);
  }

  /** The requests that were due in a period. */
  StorageRun.Requests requests(Span period) {
    long[] ascending = responses(period.fromNs(), period.toNs());
    long[] failed = {0};
    log.read(
        period.fromNs(), period.toNs(), (member, dueNs, ok, responseNs) -> failed[0] += ok ? 0 : 1);
    Map<Slo.Figure, Double> responseMs = new EnumMap<>(Slo.Figure.class);
    if (ascending.length > 0) {
      QUANTILES.forEach(
          (figure, quantile) ->
              responseMs.put(
                  figure, ascending[(int) Math.ceil(quantile * ascending.length) - 1] / NS_PER_MS));
      responseMs.put(Slo.Figure.MEAN, Arrays.stream(ascending).average().orElseThrow() / NS_PER_MS);
    }
    return new StorageRun.Requests(operation, ascending.length, failed[0], responseMs);
  }

  /**
   * The longest time in a period without a success on a member, or on any member for an empty name.
   * Empty if the member had no clients.
   */
  Optional<Span> longestGap(String member, Span period) {
    return !member.isEmpty() && log.failures(member, period.fromNs(), period.toNs())[1] == 0
        ? Optional.empty()
        : Optional.of(longestGap(member, period.fromNs(), period.toNs()));
  }

  /** Returns the end of the disturbed period, extended to collect enough requests for a p99. */
  private static long disturbedUntilNs(long atNs, long recoveredNs) {
    return Math.max(recoveredNs, atNs + MIN_DISTURBED.toNanos());
  }

  /** Returns the sorted response times of successful requests scheduled in a period. */
  private long[] responses(long fromNs, long toNs) {
    LongStream.Builder found = LongStream.builder();
    log.read(
        fromNs,
        toNs,
        (member, dueNs, ok, responseNs) -> {
          if (ok) {
            found.add(responseNs);
          }
        });
    long[] ascending = found.build().toArray();
    Arrays.sort(ascending);
    return ascending;
  }

  private static long median(long[] values) {
    return values.length == 0 ? 0 : Median.lower(values);
  }

  private static @Nullable Double p99(long[] ascending) {
    if (ascending.length < MIN_FOR_P99) {
      return null;
    }
    return ascending[(int) Math.ceil(0.99 * ascending.length) - 1] / NS_PER_MS;
  }

  /** Finds the longest gap between successes. The period's bounds count as successes. */
  private Span longestGap(String member, long fromNs, long toNs) {
    Span longest = new Span(fromNs, fromNs);
    long lastNs = fromNs;
    long[] ascending =
        LongStream.concat(
                LongStream.concat(successes(member, fromNs, toNs), log.edges(member, fromNs, toNs)),
                LongStream.of(toNs))
            .sorted()
            .toArray();
    for (long atNs : ascending) {
      if (atNs - lastNs > longest.lengthNs() && !log.isExcluded(member, lastNs, atNs)) {
        longest = new Span(lastNs, atNs);
      }
      lastNs = atNs;
    }
    return longest;
  }

  private LongStream successes(String member, long fromNs, long toNs) {
    return Arrays.stream(log.successes(member, fromNs, toNs));
  }

  /** Whether the last seconds before the next step were all measured, and all slow. */
  private boolean endsSlow(long limitNs, long atNs, long untilNs) {
    long fromNs = untilNs - STEADY_SECONDS * SECOND_NS;
    return fromNs >= atNs
        && log.pausedNs(fromNs, untilNs) + log.unmeasuredNs(fromNs, untilNs) == 0
        && Arrays.stream(mediansNs(fromNs, untilNs)).allMatch(ns -> ns > limitNs);
  }

  /** When latency returned to its earlier level; empty if it did not, or a pause hid when. */
  private OptionalLong recovered(long limitNs, long atNs, long untilNs) {
    long[] mediansNs = mediansNs(atNs, untilNs);
    int inARow = 0;
    for (int second = 0; second < mediansNs.length; second++) {
      inARow = mediansNs[second] <= limitNs ? inARow + 1 : 0;
      if (inARow == STEADY_SECONDS) {
        long recoveredNs = atNs + (second + 1 - STEADY_SECONDS) * SECOND_NS;
        return log.pausedNs(atNs, recoveredNs) == 0
            ? OptionalLong.of(recoveredNs)
            : OptionalLong.empty();
      }
    }
    return OptionalLong.empty();
  }

  /** Returns each second's median, or {@code Long.MAX_VALUE} if it is empty or mostly failed. */
  private long[] mediansNs(long fromNs, long toNs) {
    int seconds = (int) Math.max(0, (toNs - fromNs) / SECOND_NS);
    List<LongStream.Builder> bySecond = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      bySecond.add(LongStream.builder());
    }
    log.read(
        fromNs,
        fromNs + seconds * SECOND_NS,
        (member, dueNs, ok, responseNs) ->
            bySecond
                .get((int) ((dueNs - fromNs) / SECOND_NS))
                .add(ok ? responseNs : Long.MAX_VALUE));
    return bySecond.stream()
        .map(second -> second.build().sorted().toArray())
        .mapToLong(Impacts::medianOfSuccesses)
        .toArray();
  }

  /**
   * Counting the failures on a member that is down would turn the median into a higher percentile.
   */
  private static long medianOfSuccesses(long[] ascending) {
    long[] successes = Arrays.stream(ascending).filter(ns -> ns < Long.MAX_VALUE).toArray();
    return successes.length == 0 || 2 * successes.length < ascending.length
        ? Long.MAX_VALUE
        : median(successes);
  }
}
