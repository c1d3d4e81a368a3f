package org.etcdbench.diagnose.rules;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.util.Median;

/**
 * The members' metrics at equal steps in time. A value is NaN where Prometheus has none.
 *
 * @param series the values of each signal, by member
 */
public record History(
    Instant start, Windows windows, int points, Map<Signal, Map<String, double[]>> series) {
  static final DateTimeFormatter TIME =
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
    DEFRAGMENTATION,
    /** A member's metrics begin. */
    JOIN,
    /** A member is no longer a target of Prometheus. */
    DEPARTURE;

    public String noun() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  public Duration step() {
    return windows.step();
  }

  int lagPoints() {
    return windows.lagPoints();
  }

  /** The point that stands for the present. The server may not have the last moments yet. */
  int lastPoint() {
    return IntStream.iterate(
            points - 1, point -> point >= Math.max(0, points - 1 - lagPoints()), point -> point - 1)
        .filter(
            point ->
                DoubleStream.concat(known(Signal.UP, point), known(Signal.HAS_LEADER, point))
                        .count()
                    > 0)
        .findFirst()
        .orElse(points - 1);
  }

  /** A member's value at the end of the period; empty if it has none, as after it has left. */
  OptionalDouble current(Signal signal, String member) {
    double[] values = of(signal).getOrDefault(member, new double[0]);
    return DoubleStream.of(values)
        .skip(Math.max(0, points - 1 - lagPoints()))
        .filter(Double::isFinite)
        .reduce((earlier, later) -> later);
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
    return start.plus(step().multipliedBy(point));
  }

  /** The time of a point in UTC, to the minute. */
  public String time(int point) {
    return TIME.format(at(point));
  }

  /** The time between two points, as in {@code from 2026-03-01 10:00 to 11:00 UTC}. */
  String between(int first, int last) {
    String from = time(Math.max(0, first));
    String to = time(last);
    int day = from.indexOf(' ') + 1;
    return "from %s to %s UTC"
        .formatted(from, to.regionMatches(0, from, 0, day) ? to.substring(day) : to);
  }

  /** The sum over the members; NaN where none has a value. */
  public double[] total(Signal signal) {
    return IntStream.range(0, points)
        .mapToDouble(point -> known(signal, point).reduce(Double::sum).orElse(Double.NaN))
        .toArray();
  }

  /** The members' values at a point. */
  DoubleStream known(Signal signal, int point) {
    return of(signal).values().stream()
        .mapToDouble(values -> values[point])
        .filter(Double::isFinite);
  }

  /** The median over the members, which a member that catches up after a restart does not move. */
  public double[] median(Signal signal) {
    double[] medians = new double[points];
    Arrays.setAll(medians, point -> Median.lower(known(signal, point).toArray()));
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
    if (of(Signal.LEADER_CHANGES).isEmpty()) {
      electionsWon(events);
    }
    membership(events);
    events.sort(Comparator.comparingInt(Event::point));
    return events;
  }

  private void electionsWon(List<Event> events) {
    of(Signal.ELECTIONS_WON)
        .forEach(
            (member, won) ->
                IntStream.range(0, points)
                    .filter(point -> won[point] >= 1)
                    .forEach(
                        point ->
                            events.add(
                                new Event(point, Kind.LEADER_CHANGE, member, (int) won[point]))));
  }

  /** The first and last point at which any of these series has a value. */
  public static IntSummaryStatistics span(Collection<double[]> series) {
    return series.stream()
        .flatMapToInt(
            values -> IntStream.range(0, values.length).filter(i -> Double.isFinite(values[i])))
        .summaryStatistics();
  }

  /** The points at which Prometheus tried to scrape a member. */
  IntSummaryStatistics span(String member) {
    return span(
        Stream.of(Signal.UP, Signal.HAS_LEADER)
            .flatMap(signal -> Stream.ofNullable(of(signal).get(member)))
            .toList());
  }

  private void membership(List<Event> events) {
    IntSummaryStatistics all = span(of(Signal.HAS_LEADER).values());
    for (String member : of(Signal.HAS_LEADER).keySet()) {
      IntSummaryStatistics own = span(member);
      if (own.getCount() > 0 && own.getMin() > all.getMin() + lagPoints()) {
        events.add(new Event(own.getMin(), Kind.JOIN, member, 1));
      }
      if (own.getCount() > 0 && own.getMax() < all.getMax() - lagPoints()) {
        events.add(new Event(own.getMax() + 1, Kind.DEPARTURE, member, 1));
      }
    }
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
