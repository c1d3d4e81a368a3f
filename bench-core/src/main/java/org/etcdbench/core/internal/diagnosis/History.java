package org.etcdbench.core.internal.diagnosis;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * The members' metrics at equal steps in time. A value is NaN where Prometheus has none.
 *
 * @param series the values of each signal, by member
 */
public record History(
    Instant start, Duration step, int points, Map<Signal, Map<String, double[]>> series) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * Something that happened on a member.
   *
   * @param point the first point after it
   * @param count how often it happened since the previous point
   */
  public record Event(int point, Kind kind, String member, int count) {}

  /** The kinds of event. */
  public enum Kind {
    LEADER_CHANGE,
    RESTART,
    DEFRAGMENTATION;

    public String noun() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  public Map<String, double[]> of(Signal signal) {
    return series.getOrDefault(signal, Map.of());
  }

  /** A member's latest value; NaN if it has none. */
  double last(Signal signal, String member) {
    return DoubleStream.of(of(signal).getOrDefault(member, new double[0]))
        .filter(Double::isFinite)
        .reduce(Double.NaN, (earlier, later) -> later);
  }

  public Instant at(int point) {
    return start.plus(step.multipliedBy(point));
  }

  /** The time of a point in UTC, to the minute. */
  public String time(int point) {
    return TIME.format(at(point));
  }

  /** The median over the members, which a member that catches up after a restart does not move. */
  public double[] median(Signal signal) {
    double[] medians = new double[points];
    Arrays.setAll(
        medians,
        point -> {
          double[] known =
              of(signal).values().stream()
                  .mapToDouble(values -> values[point])
                  .filter(Double::isFinite)
                  .sorted()
                  .toArray();
          return known.length == 0 ? Double.NaN : known[(known.length - 1) / 2];
        });
    return medians;
  }

  /** The events in order. A leader change is listed once, with the member that saw most of them. */
  public List<Event> events() {
    List<Event> events = new ArrayList<>();
    changes(Signal.START_TIME, Kind.RESTART, (was, now) -> now > was + 1 ? 1 : 0, events);
    changes(Signal.DB_BYTES, Kind.DEFRAGMENTATION, (was, now) -> now < 0.9 * was ? 1 : 0, events);
    List<Event> seen = new ArrayList<>();
    // a counter restarts at 0, and then counts the first leader that the member sees
    changes(
        Signal.LEADER_CHANGES,
        Kind.LEADER_CHANGE,
        (was, now) -> now < was ? now - 1 : now - Math.max(1, was),
        seen);
    // members are scraped at different times, so they report one change at different points
    Map<String, Integer> counts =
        seen.stream()
            .collect(Collectors.toMap(Event::member, Event::count, Integer::sum, TreeMap::new));
    counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .ifPresent(
            most ->
                seen.stream()
                    .filter(one -> one.member().equals(most.getKey()))
                    .forEach(events::add));
    events.sort(Comparator.comparingInt(Event::point));
    return events;
  }

  private void changes(Signal signal, Kind kind, DoubleBinaryOperator count, List<Event> events) {
    of(signal)
        .forEach(
            (member, values) -> {
              double was = Double.NaN;
              for (int point = 0; point < points; point++) {
                if (!Double.isNaN(values[point])) {
                  double happened = count.applyAsDouble(was, values[point]);
                  if (happened >= 1) {
                    events.add(new Event(point, kind, member, (int) happened));
                  }
                  was = values[point];
                }
              }
            });
  }
}
