package org.etcdbench.diagnose.rules;

import com.google.common.collect.Multimaps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;

/**
 * Judges the leader changes in dumps. All members count the same ones, so they share a sentence.
 */
final class LeaderChanges {
  static final int MANY = 4;
  static final Duration WINDOW = Duration.ofMinutes(15);

  private final List<Count> counts = new ArrayList<>();

  private record Count(String member, long changes, String period, boolean frequent) {}

  /**
   * Adds a member's count for one period.
   *
   * @param period completes a sentence
   * @param length that of the period, if known
   */
  void add(String member, MetricsDump dump, String period, Optional<Duration> length) {
    long changes = (long) dump.sum(EtcdMetric.LEADER_CHANGES).orElse(0);
    boolean total = period.equals(MetricsDump.SINCE_START);
    // the first leader after the start counts as a change
    if (changes > (total ? 1 : 0)) {
      long windows = length.map(time -> Math.max(1, time.dividedBy(WINDOW))).orElse(0L);
      boolean frequent = (windows > 0 || !total) && changes >= MANY * Math.max(1, windows);
      counts.add(new Count(member, changes, period, frequent));
    }
  }

  void report(Conclusions found) {
    for (Collection<Count> same : Multimaps.index(counts, Count::period).asMap().values()) {
      String sentence = sentence(List.copyOf(same));
      for (Count one : same) {
        Evidence evidence =
            Source.METRICS.on(
                one.member(), Signal.LEADER_CHANGES, (double) one.changes(), sentence);
        found.add(
            Problem.of(Fault.ELECTIONS, evidence)
                .as(one.frequent() ? Severity.WARNING : Severity.NOTE));
      }
    }
  }

  private static String sentence(List<Count> same) {
    LongSummaryStatistics changes = same.stream().mapToLong(Count::changes).summaryStatistics();
    return "%s saw %s%s %s."
        .formatted(
            Words.list(same.stream().map(Count::member).sorted().toList()),
            changes.getMin() < changes.getMax() ? Units.number(changes.getMin()) + " to " : "",
            Units.count(changes.getMax(), "leader change"),
            MetricsDump.periodOf(same.size(), same.get(0).period()));
  }
}
