package org.etcdbench.report.jmh;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Scenario;

/**
 * The iteration settings of a JMH benchmark.
 *
 * @param time the length of an iteration in JMH's {@code TimeValue} format, or {@link #NO_TIME}
 */
record JmhIterations(int count, String time) {

  /**
   * JMH's value for untimed iterations, used here for those with a fixed request count. The count
   * is not written as a batch size, because tools would then read the score as per batch. It is
   * available in run.json and results.csv.
   */
  static final String NO_TIME = "single-shot";

  /** The warm-up of an imported row, which is unknown. */
  static final JmhIterations NONE = new JmhIterations(0, NO_TIME);

  /** The single measurement of an imported row. */
  static final JmhIterations ONE = new JmhIterations(1, NO_TIME);

  JmhIterations {
    Objects.requireNonNull(time, "time is null");
  }

  /** The measured iterations. Each slice, or each phase of an open load, counts as one. */
  static JmhIterations measured(Scenario scenario, int slices) {
    if (slices > 1 && scenario.measurement().length() instanceof IterationLength.Time length) {
      return new JmhIterations(slices, time(length.duration().dividedBy(slices)));
    }
    List<Duration> phases = scenario.phases().stream().map(Phase::length).toList();
    if (phases.isEmpty()) {
      return of(scenario.measurement());
    }
    boolean alike = phases.stream().distinct().count() == 1;
    return new JmhIterations(phases.size(), alike ? time(phases.get(0)) : NO_TIME);
  }

  static JmhIterations of(Iterations iterations) {
    if (iterations.length() instanceof IterationLength.Time length) {
      return new JmhIterations(iterations.count(), time(length.duration()));
    }
    return new JmhIterations(iterations.count(), NO_TIME);
  }

  private static String time(Duration duration) {
    long ms = duration.toMillis();
    if (ms % 1000 != 0) {
      return ms + " ms";
    }
    long seconds = ms / 1000;
    return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
  }
}
