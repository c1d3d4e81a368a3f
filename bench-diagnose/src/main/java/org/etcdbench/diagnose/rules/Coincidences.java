package org.etcdbench.diagnose.rules;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.rules.History.Event;

/** Says what else happened during a period. */
final class Coincidences {
  private static final double BURST_FACTOR = 2;
  private static final double MIN_BURST_PER_SEC = 10;
  private static final int MAX_EVENTS = 4;

  private final History history;
  private final List<Event> events;
  private final double[] writes;
  private final double[] reads;

  Coincidences(History history, List<Event> events) {
    this.history = history;
    this.events = events;
    this.writes = history.median(Signal.WRITES_PER_SEC);
    this.reads = history.total(Signal.READS_PER_SEC);
  }

  /** A sentence with a leading space, or nothing. Events at the period's start come first. */
  String during(Excess.Period period) {
    Set<String> parts = new LinkedHashSet<>();
    for (Event event : events) {
      if (parts.size() < MAX_EVENTS
          && event.point() >= period.from() - history.lagPoints()
          // a restart shows only when the member is back
          && event.point() <= period.to() + (event.kind() == History.Kind.RESTART ? 1 : 0)) {
        parts.add(words(event));
      }
    }
    burst(writes, "writes", period).ifPresent(parts::add);
    burst(reads, "reads", period).ifPresent(parts::add);
    return parts.isEmpty() ? "" : " At that time, " + Words.list(parts) + ".";
  }

  private static String words(Event event) {
    return switch (event.kind()) {
      case LEADER_CHANGE -> "the leader changed";
      case RESTART -> event.member() + " restarted";
      case DEFRAGMENTATION -> event.member() + " was defragmented";
      case JOIN -> event.member() + " joined";
      case DEPARTURE -> event.member() + " left";
    };
  }

  private static Optional<String> burst(double[] perSec, String noun, Excess.Period period) {
    double then = median(Arrays.stream(perSec, period.from(), period.to() + 1));
    double usual = median(DoubleStream.of(perSec));
    return then >= MIN_BURST_PER_SEC && then >= BURST_FACTOR * usual
        ? Optional.of(
            "%s rose to %s/s from the usual %s"
                .formatted(noun, Units.number(then), Units.number(usual)))
        : Optional.empty();
  }

  /** NaN if no value is known. */
  private static double median(DoubleStream values) {
    return Median.upper(values.filter(Double::isFinite).toArray());
  }
}
