package org.etcdbench.diagnose.rules;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multimaps;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.util.Words;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;

/** Judges the p99s of a {@link LatencyMetric} against its limit. */
final class LatencyRules {
  private static final double CRITICAL_SYNC_MS = 1000;

  private final ListMultimap<LatencyMetric, Reading> readings =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  private record Reading(String member, LatencyMetric.Range p99, String period) {}

  /** Adds a p99 from a dump. Add a member's recent period before its totals. */
  void add(LatencyMetric metric, String member, LatencyMetric.Range p99, String period) {
    readings.put(metric, new Reading(member, p99, period));
  }

  /** Judges all p99s. One that is near its limit is omitted beside a fault of the same kind. */
  void report(Conclusions found) {
    Set<Fault> certain =
        readings.entries().stream()
            .filter(one -> one.getKey().exceeds(one.getValue().p99()))
            .map(one -> fault(one.getKey()))
            .collect(Collectors.toSet());
    for (LatencyMetric metric : readings.keySet()) {
      List<Reading> all = readings.get(metric);
      LatencyMetric.Range worst = worst(all).p99();
      if (worst.toMs() <= metric.limitMs()) {
        found.fact("The p99 of " + metric.noun() + " was " + worst.atWorst() + ".");
      } else if (certain.contains(fault(metric))) {
        report(metric, all.stream().filter(one -> metric.exceeds(one.p99())).toList(), found);
      } else {
        report(
            metric,
            all.stream().filter(one -> one.p99().toMs() > metric.limitMs()).toList(),
            found);
      }
    }
  }

  /** The members share a sentence for each period, and each is named for its worst one. */
  private static void report(LatencyMetric metric, List<Reading> high, Conclusions found) {
    Map<String, Reading> worst =
        Maps.transformValues(Multimaps.index(high, Reading::member).asMap(), LatencyRules::worst);
    ListMultimap<String, Reading> byPeriod = Multimaps.index(worst.values(), Reading::period);
    for (Reading one : high) {
      String period = Objects.requireNonNull(worst.get(one.member())).period();
      String sentence = sharedSentence(metric, byPeriod.get(period), period);
      judge(metric, Source.METRICS, one.member(), one.p99(), one.period())
          .ifPresent(problem -> found.add(problem.withEach(each -> each.saying(sentence))));
    }
  }

  /** The first of the highest. */
  private static Reading worst(Collection<Reading> readings) {
    return Collections.max(readings, Comparator.comparingDouble(one -> one.p99().toMs()));
  }

  private static String sharedSentence(LatencyMetric metric, List<Reading> all, String period) {
    double fromMs = all.stream().mapToDouble(one -> one.p99().fromMs()).min().orElseThrow();
    return sentence(
        metric,
        Words.list(all.stream().map(Reading::member).sorted().toList()),
        new LatencyMetric.Range(fromMs, worst(all).p99().toMs()),
        MetricsDump.periodOf(all.size(), period));
  }

  private static String sentence(
      LatencyMetric metric, String members, LatencyMetric.Range p99, String period) {
    return "On %s, the p99 of %s was %s %s; the limit is %s ms."
        .formatted(members, metric.noun(), p99.text(), period, metric.limitMs());
  }

  /**
   * Judges a p99; empty if it is within the limit. A bucket that contains the limit is a note.
   *
   * @param period completes the sentence, as in {@code since the start}
   */
  static Optional<Problem> judge(
      LatencyMetric metric, Source source, String member, LatencyMetric.Range p99, String period) {
    if (p99.toMs() <= metric.limitMs()) {
      return Optional.empty();
    }
    String evidence = sentence(metric, member, p99, period);
    Problem problem =
        Problem.of(fault(metric), source.on(member, Signal.of(metric), p99.fromMs(), evidence));
    return Optional.of(
        metric.exceeds(p99)
            ? problem.as(
                metric == LatencyMetric.WAL_SYNC && p99.fromMs() >= CRITICAL_SYNC_MS
                    ? Severity.CRITICAL
                    : Severity.WARNING)
            : problem
                .as(Severity.NOTE)
                .titled("the p99 of " + metric.noun() + " is near its limit"));
  }

  private static Fault fault(LatencyMetric metric) {
    return switch (metric) {
      case WAL_SYNC, COMMIT -> Fault.SLOW_DISK;
      case ROUND_TRIP -> Fault.SLOW_NETWORK;
      case REQUEST -> Fault.SLOW_REQUESTS;
    };
  }
}
