package org.etcdbench.core.load.record;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.scenario.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The latencies of one outcome in one second of a window. A request belongs to the second in which
 * it started in a closed load, and in which it was due in an open load.
 *
 * @param second the zero-based second within the window
 * @param startDelay how late the generator sent the requests
 * @param okByTenth successes in each tenth of the second; null for other outcomes or if not counted
 * @param okByMember the response time of the successes by member; empty for other outcomes or if
 *     not counted
 */
public record IntervalRecording(
    long second,
    Outcome outcome,
    Latency response,
    Latency service,
    Latency startDelay,
    @Nullable List<Long> okByTenth,
    Map<String, MemberLatency> okByMember) {
  static final int TENTHS = 10;

  public IntervalRecording {
    Objects.requireNonNull(outcome, "outcome is null");
    okByTenth = okByTenth == null ? null : List.copyOf(okByTenth);
    okByMember = Map.copyOf(okByMember);
    if (second < 0) {
      throw new IllegalArgumentException("second must be >= 0, got: " + second);
    }
  }

  /** Returns a copy shifted earlier by {@code seconds}, which must not exceed {@link #second}. */
  public IntervalRecording earlier(long seconds) {
    return new IntervalRecording(
        second - seconds, outcome, response, service, startDelay, okByTenth, okByMember);
  }

  /** Merges one or more recordings of the same second and outcome. */
  static IntervalRecording merge(List<IntervalRecording> parts) {
    IntervalRecording first = parts.get(0);
    if (parts.size() == 1) {
      return first;
    }
    return new IntervalRecording(
        first.second,
        first.outcome,
        Latency.merge(Lists.transform(parts, IntervalRecording::response)),
        Latency.merge(Lists.transform(parts, IntervalRecording::service)),
        Latency.merge(Lists.transform(parts, IntervalRecording::startDelay)),
        okByTenth(parts),
        MemberLatency.merge(Lists.transform(parts, IntervalRecording::okByMember)));
  }

  private static @Nullable List<Long> okByTenth(List<IntervalRecording> parts) {
    @Nullable List<Long> sums = null;
    for (IntervalRecording part : parts) {
      if (part.okByTenth == null) {
        return null;
      }
      sums =
          sums == null
              ? part.okByTenth
              : Streams.zip(sums.stream(), part.okByTenth.stream(), Long::sum).toList();
    }
    return sums;
  }
}
