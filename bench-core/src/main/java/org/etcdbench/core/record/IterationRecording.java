package org.etcdbench.core.record;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.scenario.Outcome;

/**
 * The recorded data of one iteration.
 *
 * @param outcomes the totals for each outcome that occurred
 * @param errorTexts counts by error message
 * @param intervals one entry per second and outcome, in time order
 */
public record IterationRecording(
    List<OutcomeResult> outcomes, Map<String, Long> errorTexts, List<IntervalRecording> intervals) {
  public IterationRecording {
    outcomes = List.copyOf(outcomes);
    errorTexts = Map.copyOf(errorTexts);
    intervals = List.copyOf(intervals);
  }

  /** Builds a recording by totaling the intervals. */
  public static IterationRecording of(
      List<IntervalRecording> intervals, Map<String, Long> errorTexts) {
    Map<Outcome, List<IntervalRecording>> byOutcome = new EnumMap<>(Outcome.class);
    intervals.forEach(
        i -> byOutcome.computeIfAbsent(i.outcome(), outcome -> new ArrayList<>()).add(i));
    List<OutcomeResult> outcomes =
        byOutcome.entrySet().stream().map(e -> total(e.getKey(), e.getValue())).toList();
    return new IterationRecording(outcomes, errorTexts, intervals);
  }

  /** Merges recordings of the same period. */
  public static IterationRecording merge(List<IterationRecording> parts) {
    if (parts.size() == 1) {
      return parts.get(0);
    }
    TreeMap<Long, Map<Outcome, IntervalRecording>> seconds = new TreeMap<>();
    Map<String, Long> texts = new TreeMap<>();
    for (IterationRecording part : parts) {
      for (IntervalRecording interval : part.intervals) {
        seconds
            .computeIfAbsent(interval.second(), second -> new EnumMap<>(Outcome.class))
            .merge(interval.outcome(), interval, IntervalRecording::plus);
      }
      part.errorTexts.forEach((text, count) -> texts.merge(text, count, Long::sum));
    }
    return of(seconds.values().stream().flatMap(one -> one.values().stream()).toList(), texts);
  }

  /** The number of completed requests, including failures. */
  public long requests() {
    return outcomes.stream().mapToLong(OutcomeResult::count).sum();
  }

  /** The response times of the successful requests. */
  public Latency ok() {
    return outcomes.stream()
        .filter(outcome -> outcome.outcome() == Outcome.OK)
        .map(OutcomeResult::response)
        .findFirst()
        .orElseGet(() -> Latency.merge(List.of()));
  }

  /** The response times of the successful requests, by the member that served them. */
  public Map<String, MemberLatency> okByMember() {
    return MemberLatency.merge(intervals.stream().map(IntervalRecording::okByMember).toList());
  }

  private static OutcomeResult total(Outcome outcome, List<IntervalRecording> parts) {
    return new OutcomeResult(
        outcome,
        Latency.merge(parts.stream().map(IntervalRecording::response).toList()),
        Latency.merge(parts.stream().map(IntervalRecording::service).toList()),
        Latency.merge(parts.stream().map(IntervalRecording::startDelay).toList()));
  }
}
