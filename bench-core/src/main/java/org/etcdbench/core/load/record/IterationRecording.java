package org.etcdbench.core.load.record;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.derived.OutcomeSums;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.util.SpilledList;

/**
 * The recorded data of one iteration.
 *
 * @param outcomes the totals for each outcome that occurred
 * @param errorTexts counts by error message
 * @param intervals one entry per second and outcome, in time order. Those of a long iteration are
 *     read from a temporary file.
 */
public record IterationRecording(
    List<OutcomeResult> outcomes, Map<String, Long> errorTexts, List<IntervalRecording> intervals) {
  /** Bounds the seconds that are in the heap while they are added up. */
  private static final int BATCH_SIZE = 256;

  public IterationRecording {
    outcomes = List.copyOf(outcomes);
    errorTexts = Map.copyOf(errorTexts);
    intervals = SpilledList.copyOf(intervals);
  }

  /** Builds a recording by totaling the intervals. */
  public static IterationRecording of(
      List<IntervalRecording> intervals, Map<String, Long> errorTexts) {
    List<OutcomeResult> totals = List.of();
    for (List<IntervalRecording> batch : Lists.partition(intervals, BATCH_SIZE)) {
      totals =
          OutcomeSums.of(
              Stream.concat(totals.stream(), batch.stream().map(IterationRecording::outcome)));
    }
    return new IterationRecording(totals, errorTexts, intervals);
  }

  /** Merges recordings of the same period. */
  public static IterationRecording merge(List<IterationRecording> parts) {
    if (parts.size() == 1) {
      return parts.get(0);
    }
    Map<String, Long> texts = new TreeMap<>();
    for (IterationRecording part : parts) {
      part.errorTexts.forEach((text, count) -> texts.merge(text, count, Long::sum));
    }
    return new IterationRecording(
        OutcomeSums.of(parts.stream().flatMap(part -> part.outcomes.stream())),
        texts,
        Intervals.merge(Lists.transform(parts, IterationRecording::intervals)));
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

  private static OutcomeResult outcome(IntervalRecording interval) {
    return new OutcomeResult(
        interval.outcome(), interval.response(), interval.service(), interval.startDelay());
  }
}
