package org.etcdbench.core.run.scenario;

import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;

/**
 * Divides a run's only measured window into the iterations of JMH's formats. Unlike more iterations
 * in the profile, slices do not stop and restart the load, and they leave the fingerprint
 * unchanged.
 */
final class ThroughputSlices {
  /** JMH's default number of measurement iterations. */
  private static final int SLICES = 5;

  private static final long NS_PER_TENTH = 100_000_000;

  private ThroughputSlices() {}

  /** An open load records requests when they are due, so its slices would show the schedule. */
  static boolean applyTo(Scenario test) {
    return test.load() instanceof ClosedLoad
        && test.measurement().count() == 1
        && test.measurement().length() instanceof IterationLength.Time;
  }

  /**
   * The throughput of each slice; empty if the window is too short or a count is missing. Slices
   * start on a tenth of a second, and the last one ends with the window.
   */
  static List<Double> okPerSec(List<IntervalRecording> intervals, long windowNs) {
    long tenths = windowNs / NS_PER_TENTH;
    if (tenths < SLICES) {
      return List.of();
    }
    long[] ok = new long[SLICES];
    for (IntervalRecording interval : intervals) {
      if (interval.outcome() != Outcome.OK) {
        continue;
      }
      List<Long> counts = interval.okByTenth();
      if (counts == null) {
        return List.of();
      }
      for (int i = 0; i < counts.size(); i++) {
        ok[sliceOf(interval.second() * counts.size() + i, tenths)] += counts.get(i);
      }
    }
    long[] lengthNs = new long[SLICES];
    for (long tenth = 0; tenth < tenths; tenth++) {
      lengthNs[sliceOf(tenth, tenths)] += NS_PER_TENTH;
    }
    lengthNs[SLICES - 1] += windowNs % NS_PER_TENTH;
    return IntStream.range(0, SLICES).mapToObj(i -> ok[i] * 1e9 / lengthNs[i]).toList();
  }

  private static int sliceOf(long tenth, long tenths) {
    return (int) Math.min(SLICES - 1, tenth * SLICES / tenths);
  }
}
