package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.NS_PER_MS;
import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.StepEffect.Check;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;

/**
 * Decides which figures of one operation are caused by a step, by comparing them with the
 * undisturbed periods of the same run. {@code AttributionSimulationTest} checks its error rates.
 */
final class Attribution {

  /** A delay must start within this time after a step has completed. */
  static final Duration WINDOW = Duration.ofSeconds(5);

  /**
   * Stalls have heavy tails: the next one often exceeds the longest so far, but seldom threefold.
   */
  private static final double FACTOR = 3;

  /** With fewer undisturbed windows than this, the factor grows. */
  private static final double ENOUGH_WINDOWS = 4;

  /** More undisturbed time than this does not raise the percentile of {@link Variation}. */
  private static final long MAX_USEFUL_NS = 20 * WINDOW.toNanos();

  private static final long MIN_UNDISTURBED_NS = Duration.ofSeconds(2).toNanos();

  /** An idle machine also stalls this long now and then, too seldom for a short run to show it. */
  private static final long MIN_STALL_NS = Duration.ofMillis(50).toNanos();

  /** etcd logs a request as slow from 100 ms on (DefaultWarningApplyDuration). */
  private static final long NOISY_NS = Duration.ofMillis(100).toNanos();

  /** A request that is due this shortly before the next step may be hit by that step. */
  private static final long HANDOVER_NS = Duration.ofSeconds(1).toNanos();

  private static final double MEDIAN_FACTOR = 2;
  private static final long MIN_MEDIAN_RISE_NS = Duration.ofMillis(1).toNanos();
  private static final int MIN_FOR_MEDIAN = 30;

  /** The machine became busier if the generator's pauses take this much more of the time. */
  private static final double BUSIER_SHARE = 0.02;

  private final RequestLog log;
  private final Symptoms symptoms;
  private final NavigableMap<Long, Long> pausesNs;
  private final Variation usual;
  private final double usualPausedShare;

  /**
   * Measures the undisturbed variation.
   *
   * @param endNs when the load ended
   * @param undisturbed the periods in which no step was in effect
   * @param pausesNs the start and end of each pause of the generator; they do not overlap
   */
  Attribution(
      RequestLog log, long endNs, List<Span> undisturbed, NavigableMap<Long, Long> pausesNs) {
    this.log = log;
    this.symptoms = new Symptoms(log, endNs);
    this.pausesNs = pausesNs;
    this.usual = Variation.of(symptoms, undisturbed);
    this.usualPausedShare =
        (double) undisturbed.stream().mapToLong(span -> pausedNs(pausesNs, span)).sum()
            / Math.max(1, usual.lengthNs());
  }

  /**
   * Checks a step that may slow down only one member.
   *
   * @param affected the member whose median latency is checked; empty for all members together
   */
  Optional<StepEffect> of(Span window, long untilNs, String affected) {
    if (usual.lengthNs() < MIN_UNDISTURBED_NS) {
      return Optional.empty();
    }
    double windows =
        (double) Math.min(usual.lengthNs(), MAX_USEFUL_NS) / Math.max(1, window.lengthNs());
    double factor = FACTOR * Math.sqrt(Math.max(1, ENOUGH_WINDOWS / windows));
    Optional<Span> earlier =
        symptoms.gaps(window).findFirst().filter(gap -> beganBefore(gap, window.fromNs()));
    Span own = new Span(earlier.map(Span::toNs).orElse(window.fromNs()), window.toNs());
    Requests requests = new Requests(own, untilNs, log.numberOf(affected));
    symptoms.read(new Span(own.fromNs(), untilNs), requests);
    List<Check> checks =
        List.of(
            longestGap(own, untilNs).check(Figure.GAP_MS, usual.gapNs(), factor),
            errors(requests.errors, factor),
            requests.longest.check(Figure.LONGEST_MS, usual.longestNs(), factor),
            median(requests.successesNs.build().toArray(), window));
    boolean outage =
        earlier.filter(gap -> gap.lengthNs() > limitNs(usual.gapNs(), factor)).isPresent();
    return Optional.of(
        new StepEffect(
            conclusion(checks, outage, window),
            window.lengthNs() / NS_PER_S,
            usual.lengthNs() / NS_PER_S,
            pausedNs(pausesNs, window) / NS_PER_MS,
            checks));
  }

  private Conclusion conclusion(List<Check> checks, boolean earlierOutage, Span window) {
    if (checks.stream().anyMatch(Check::attributed)) {
      return Conclusion.EFFECT;
    }
    if (earlierOutage) {
      return Conclusion.BEGAN_EARLIER;
    }
    // without requests, there is no effect for noise to hide
    if (log.pausedNs(window.fromNs(), window.toNs()) > 0) {
      return Conclusion.TOO_SHORT;
    }
    if (usual.longestNs() - usual.medianNs() > NOISY_NS
        || checks.stream().anyMatch(check -> check.value() > check.limit())) {
      return Conclusion.TOO_NOISY;
    }
    return log.unmeasuredNs(window.fromNs(), window.toNs()) > 0 || window.lengthNs() < HANDOVER_NS
        ? Conclusion.TOO_SHORT
        : Conclusion.NO_EFFECT;
  }

  /** Whether a gap was already unusually long at the given time. */
  private boolean beganBefore(Span gap, long atNs) {
    return atNs - gap.fromNs() > Math.max(usual.gapNs(), MIN_STALL_NS);
  }

  /** An outage that continues after the next step has started counts in full. */
  private Stall longestGap(Span window, long untilNs) {
    Stall longest = new Stall();
    if (window.lengthNs() > 0) {
      symptoms
          .gaps(window)
          .forEach(
              gap ->
                  longest.add(
                      new Span(
                          Math.max(gap.fromNs(), window.fromNs()),
                          beganBefore(gap, untilNs) ? gap.toNs() : Math.min(gap.toNs(), untilNs))));
    }
    return longest;
  }

  private Check errors(long errors, double factor) {
    double limit = factor * usual.errors();
    return new Check(
        Figure.ERRORS, (double) errors, (double) usual.errors(), limit, errors > limit);
  }

  private Check median(long[] successesNs, Span window) {
    long medianNs = Variation.quantile(Arrays.stream(successesNs), 0.5);
    double limitNs =
        Math.max(
            MEDIAN_FACTOR * usual.medianNs(), (double) (usual.medianNs() + MIN_MEDIAN_RISE_NS));
    boolean enough =
        successesNs.length >= MIN_FOR_MEDIAN && 2 * window.lengthNs() >= WINDOW.toNanos();
    boolean busier =
        pausedNs(pausesNs, window) > (usualPausedShare + BUSIER_SHARE) * window.lengthNs();
    return new Check(
        Figure.MEDIAN_MS,
        medianNs / NS_PER_MS,
        usual.medianNs() / NS_PER_MS,
        limitNs / NS_PER_MS,
        enough && !busier && medianNs > limitNs);
  }

  private static double limitNs(long usualNs, double factor) {
    return Math.max(factor * usualNs, (double) MIN_STALL_NS);
  }

  private static long pausedNs(NavigableMap<Long, Long> pausesNs, Span span) {
    long firstNs = Objects.requireNonNullElse(pausesNs.floorKey(span.fromNs()), span.fromNs());
    return pausesNs.subMap(firstNs, Math.max(firstNs, span.toNs())).entrySet().stream()
        .mapToLong(
            pause ->
                Math.max(
                    0,
                    Math.min(pause.getValue(), span.toNs())
                        - Math.max(pause.getKey(), span.fromNs())))
        .sum();
  }

  /** The longest of some delays, with and without the generator's pauses. */
  private final class Stall {
    private long longestNs;
    private long unpausedNs;

    void add(Span delay) {
      longestNs = Math.max(longestNs, delay.lengthNs());
      if (delay.lengthNs() > unpausedNs) {
        unpausedNs = Math.max(unpausedNs, delay.lengthNs() - pausedNs(pausesNs, delay));
      }
    }

    Check check(Figure figure, long usualNs, double factor) {
      double limitNs = limitNs(usualNs, factor);
      return new Check(
          figure,
          longestNs / NS_PER_MS,
          usualNs / NS_PER_MS,
          limitNs / NS_PER_MS,
          unpausedNs > limitNs);
    }
  }

  /** Collects the response times in a step's window, and the errors until the next step. */
  private final class Requests implements RequestLog.Reader {
    private final Span window;
    private final long untilNs;
    private final IntPredicate inMedian;
    private final Stall longest = new Stall();
    private final LongStream.Builder successesNs = LongStream.builder();
    private long errors;

    Requests(Span window, long untilNs, IntPredicate inMedian) {
      this.inMedian = inMedian;
      this.window = window;
      this.untilNs = untilNs;
    }

    @Override
    public void read(int member, long dueNs, boolean ok, long responseNs) {
      if (dueNs + responseNs > untilNs && dueNs > untilNs - HANDOVER_NS) {
        return;
      }
      errors += ok ? 0 : 1;
      if (dueNs < window.toNs()) {
        longest.add(new Span(dueNs, dueNs + responseNs));
        if (ok && inMedian.test(member)) {
          successesNs.add(responseNs);
        }
      }
    }
  }
}
