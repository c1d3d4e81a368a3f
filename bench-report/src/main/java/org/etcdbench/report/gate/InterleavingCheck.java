package org.etcdbench.report.gate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;

/**
 * Detects whether the runs of two results were interleaved. Such results share a process, a time of
 * day and background load, so they differ only in the configuration under test.
 */
final class InterleavingCheck {
  private InterleavingCheck() {}

  /** Whether both results started each repetition before either started the next. */
  static boolean of(BenchResult one, BenchResult other) {
    boolean together =
        one.startedAt().isBefore(other.endedAt()) && other.startedAt().isBefore(one.endedAt());
    if (!together || one.scenarios().isEmpty() || other.scenarios().isEmpty()) {
      return false;
    }
    List<Span> spans = spans(one, other);
    for (int i = 1; i < spans.size(); i++) {
      if (!spans.get(i - 1).last().isBefore(spans.get(i).first())) {
        return false;
      }
    }
    return spans.size() > 1 && within(one, spans) && within(other, spans);
  }

  private record Span(Instant first, Instant last) {}

  /** The first and last start time of each repetition, across the results. */
  private static List<Span> spans(BenchResult... results) {
    Map<Integer, List<Instant>> starts = new TreeMap<>();
    for (BenchResult result : results) {
      for (ScenarioResult row : result.scenarios()) {
        for (RunResult run : row.runs()) {
          starts.computeIfAbsent(run.run(), repetition -> new ArrayList<>()).add(run.startedAt());
        }
      }
    }
    return starts.values().stream()
        .map(all -> new Span(Collections.min(all), Collections.max(all)))
        .toList();
  }

  /** In the last repetition, one result ends before the other's last run starts. */
  private static boolean within(BenchResult result, List<Span> spans) {
    return !spans.get(0).first().isBefore(result.startedAt())
        && !spans.get(spans.size() - 1).first().isAfter(result.endedAt());
  }
}
