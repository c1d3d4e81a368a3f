package org.etcdbench.core.run.scenario;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.etcdbench.core.load.ReleasedWindow;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.derived.OutcomeSums;
import org.etcdbench.core.run.load.LoadSeries;
import org.etcdbench.core.scenario.Outcome;

/** Adds up the seconds that a running iteration has released, so that they can be saved. */
final class ProvisionalIterations {
  private final int firstIndex;
  private final boolean byMember;

  /** For each window, the totals of the whole load and then of each part. */
  private final List<List<IterationResult>> windows = new ArrayList<>();

  /**
   * Starts without any requests.
   *
   * @param firstIndex the number of the iteration's first window
   * @param byMember whether to keep the latency of each member
   */
  ProvisionalIterations(int firstIndex, boolean byMember) {
    this.firstIndex = firstIndex;
    this.byMember = byMember;
  }

  /** Adds the newly released requests, and returns the load's new points. */
  List<SeriesPoint> add(List<ReleasedWindow> released) {
    List<SeriesPoint> points = new ArrayList<>();
    for (int i = 0; i < released.size(); i++) {
      ReleasedWindow window = released.get(i);
      if (i == windows.size()) {
        windows.add(Collections.nCopies(1 + window.parts().size(), empty(window, i)));
      }
      List<IterationResult> before = windows.get(i);
      List<IterationRecording> rows =
          Stream.concat(Stream.of(window.all()), window.parts().stream()).toList();
      windows.set(
          i,
          Streams.zip(before.stream(), rows.stream(), (sum, more) -> plus(sum, more, window))
              .toList());
      if (window.lengthNs() > before.get(0).windowNs()) {
        long firstSecond = TimeUnit.NANOSECONDS.toSeconds(before.get(0).windowNs());
        points.addAll(
            LoadSeries.from(firstSecond, windows.get(i).get(0), window.all().intervals()));
      }
    }
    return points;
  }

  private IterationResult empty(ReleasedWindow window, int number) {
    return IterationResult.measurement(
        firstIndex + number, window.startedAt(), 0, List.of(), Map.of());
  }

  private IterationResult plus(
      IterationResult sum, IterationRecording more, ReleasedWindow window) {
    List<OutcomeResult> outcomes =
        OutcomeSums.of(Stream.concat(sum.outcomes().stream(), more.outcomes().stream()));
    // The messages also count failures in seconds that are not finished.
    boolean failed = outcomes.stream().anyMatch(one -> one.outcome() != Outcome.OK);
    Map<String, MemberLatency> members = Objects.requireNonNullElse(sum.okByMember(), Map.of());
    return new IterationResult(
        sum.kind(),
        sum.index(),
        sum.startedAt(),
        window.lengthNs(),
        outcomes,
        failed ? more.errorTexts() : Map.of(),
        0,
        null,
        null,
        byMember ? MemberLatency.merge(List.of(members, more.okByMember())) : null);
  }

  /** The windows of the whole load so far. */
  List<IterationResult> whole() {
    return row(0);
  }

  /** The windows of one part so far; none if the load does not fill that part. */
  List<IterationResult> part(int index) {
    return row(1 + index);
  }

  private List<IterationResult> row(int row) {
    return windows.stream()
        .flatMap(rows -> rows.stream().skip(row).limit(1))
        .filter(window -> window.windowNs() > 0)
        .toList();
  }
}
