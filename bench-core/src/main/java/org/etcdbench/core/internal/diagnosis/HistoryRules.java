package org.etcdbench.core.internal.diagnosis;

import com.google.common.collect.Comparators;
import com.google.common.primitives.Doubles;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoublePredicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.internal.diagnosis.History.Event;
import org.etcdbench.core.internal.diagnosis.History.Kind;

/** Finds when each member exceeded the thresholds of etcd's alerts, and what else happened then. */
public final class HistoryRules {
  /** etcd's alerts fire after this long. Shorter periods are notes, unless they stop requests. */
  private static final Duration SUSTAINED = Duration.ofMinutes(10);

  /** etcd's growth alert looks this far ahead. */
  private static final Duration MIN_HORIZON = Duration.ofHours(4);

  private static final Duration MAX_HORIZON = Duration.ofDays(30);
  private static final double BURST_FACTOR = 2;
  private static final double MIN_BURST_PER_SEC = 10;
  private static final double MIN_COVERAGE = 0.95;

  private final History history;
  private final Conclusions found;
  private final List<Event> events;
  private final double[] writes;

  /**
   * The points at which a member was beyond a limit.
   *
   * @param from the first point of the period that has the worst value
   */
  private record Excess(double worst, int from, int to, int periods, Duration total) {}

  private HistoryRules(History history, Conclusions found) {
    this.history = history;
    this.found = found;
    this.events = history.events();
    this.writes = history.median(Signal.WRITES_PER_SEC);
  }

  public static void check(History history, Conclusions found) {
    HistoryRules rules = new HistoryRules(history, found);
    Stream.of(LatencyMetric.values()).forEach(rules::latency);
    rules.limit(Signal.UP, value -> value == 0, Fault.MEMBER_DOWN, "could not be scraped");
    rules.limit(Signal.HAS_LEADER, value -> value == 0, Fault.NO_LEADER, "had no leader");
    rules.limit(
        Signal.FAILED_PROPOSALS_PER_SEC,
        value -> value > MetricRules.MAX_FAILED_PROPOSALS_PER_SEC,
        Fault.FAILED_REQUESTS,
        "had over 5 failed proposals per second");
    rules.limit(
        Signal.FAILED_REQUEST_SHARE,
        value -> value > MetricRules.MAX_FAILED_SHARE,
        Fault.FAILED_REQUESTS,
        "failed over 1% of its requests");
    rules.limit(
        Signal.FILES_SHARE,
        value -> value > MetricRules.MAX_FILES_SHARE,
        Fault.FEW_FILES,
        "was near its limit");
    rules.leaderChanges();
    rules.restarts();
    rules.writeRate();
    rules.space();
    rules.coverage();
  }

  private void latency(LatencyMetric metric) {
    Map<String, double[]> members = history.of(Signal.of(metric));
    double worst =
        members.values().stream()
            .flatMapToDouble(DoubleStream::of)
            .filter(Double::isFinite)
            .max()
            .orElse(Double.NaN);
    if (Double.isNaN(worst)) {
      found.missing(
          "the history of " + metric.noun(),
          "Check that Prometheus keeps "
              + metric.metric()
              + "_bucket, and scrapes at least once a minute.");
    } else if (metric.bucketOf(worst).toMs() <= metric.limitMs()) {
      found.fact(
          "The p99 of " + metric.noun() + " was at worst " + metric.bucketOf(worst).text() + ".");
    }
    members.forEach(
        (member, values) ->
            excess(values, ms -> metric.exceeds(metric.bucketOf(ms)))
                .or(() -> excess(values, ms -> metric.bucketOf(ms).toMs() > metric.limitMs()))
                .ifPresent(
                    excess ->
                        metric
                            .judge(
                                Source.PROMETHEUS,
                                member,
                                metric.bucketOf(excess.worst()),
                                when(excess))
                            .ifPresent(problem -> add(problem, excess))));
  }

  private void limit(Signal signal, DoublePredicate beyond, Fault fault, String what) {
    history
        .of(signal)
        .forEach(
            (member, values) ->
                excess(values, beyond)
                    .ifPresent(
                        excess ->
                            add(
                                fault.shownBy(
                                    Source.PROMETHEUS.on(
                                        member,
                                        signal,
                                        excess.worst(),
                                        member + " " + what + " " + when(excess) + ".")),
                                excess)));
  }

  /** A short period that has ended ranks one level lower. */
  private void add(Problem problem, Excess excess) {
    boolean brief = excess.total().compareTo(SUSTAINED) < 0 && excess.to() < history.points() - 1;
    Severity lower = problem.severity() == Severity.CRITICAL ? Severity.WARNING : Severity.NOTE;
    found.add(
        problem
            .as(brief ? lower : problem.severity())
            .withEach(one -> during(excess, one).followedBy(meanwhile(excess))));
  }

  private Evidence during(Excess excess, Evidence evidence) {
    return evidence.during(history.at(Math.max(0, excess.from() - 1)), history.at(excess.to()));
  }

  private Optional<Excess> excess(double[] values, DoublePredicate beyond) {
    int[] points =
        IntStream.range(0, values.length)
            .filter(i -> Double.isFinite(values[i]) && beyond.test(values[i]))
            .toArray();
    if (points.length == 0) {
      return Optional.empty();
    }
    int worst = 0;
    int periods = 1;
    for (int i = 1; i < points.length; i++) {
      worst = values[points[i]] >= values[points[worst]] ? i : worst;
      periods += points[i] > points[i - 1] + 1 ? 1 : 0;
    }
    int from = worst;
    while (from > 0 && points[from - 1] == points[from] - 1) {
      from--;
    }
    int to = worst;
    while (to + 1 < points.length && points[to + 1] == points[to] + 1) {
      to++;
    }
    return Optional.of(
        new Excess(
            values[points[worst]],
            points[from],
            points[to],
            periods,
            history.step().multipliedBy(points.length)));
  }

  private String when(Excess excess) {
    String from = history.time(Math.max(0, excess.from() - 1));
    String to = history.time(excess.to());
    int day = from.indexOf(' ') + 1;
    return "from %s to %s UTC"
            .formatted(from, to.regionMatches(0, from, 0, day) ? to.substring(day) : to)
        + (excess.periods() == 1
            ? ""
            : " (one of %s periods, %s min in total)"
                .formatted(excess.periods(), Math.max(1, excess.total().toMinutes())));
  }

  /** The events within a period or next to it, as a sentence that may be empty. */
  private String meanwhile(Excess excess) {
    Set<String> parts = new LinkedHashSet<>();
    for (Event event : events) {
      if (event.point() >= excess.from() - 1 && event.point() <= excess.to() + 1) {
        parts.add(
            "a "
                + event.kind().noun()
                + (event.kind() == Kind.LEADER_CHANGE ? "" : " of " + event.member()));
      }
    }
    double[] known = DoubleStream.of(writes).filter(Double::isFinite).sorted().toArray();
    double peak =
        Arrays.stream(writes, excess.from(), excess.to() + 1)
            .filter(Double::isFinite)
            .max()
            .orElse(0);
    if (peak >= MIN_BURST_PER_SEC && peak >= BURST_FACTOR * known[known.length / 2]) {
      parts.add(
          Units.number(peak)
              + " writes/s against the usual "
              + Units.number(known[known.length / 2]));
    }
    return parts.isEmpty() ? "" : " At that time: " + String.join(", ", parts) + ".";
  }

  private void leaderChanges() {
    List<Event> changes = events.stream().filter(one -> one.kind() == Kind.LEADER_CHANGE).toList();
    if (changes.isEmpty()) {
      if (!history.of(Signal.LEADER_CHANGES).isEmpty()) {
        found.fact("The leader did not change.");
      }
      return;
    }
    long window = Math.max(1, MetricRules.LEADER_CHANGE_WINDOW.dividedBy(history.step()));
    ToIntFunction<Event> within =
        first ->
            changes.stream()
                .filter(one -> one.point() >= first.point() && one.point() < first.point() + window)
                .mapToInt(Event::count)
                .sum();
    Event worst = Collections.max(changes, Comparator.comparingInt(within));
    int total = changes.stream().mapToInt(Event::count).sum();
    String time = history.time(worst.point());
    String evidence =
        total == 1
            ? "The leader changed once, at about " + time + " UTC."
            : "The leader changed %s times; the most in 15 min were %s, from %s UTC."
                .formatted(total, within.applyAsInt(worst), time);
    boolean frequent = within.applyAsInt(worst) >= MetricRules.MANY_LEADER_CHANGES;
    found.add(
        Fault.ELECTIONS
            .shownBy(
                Source.PROMETHEUS
                    .onCluster(Signal.LEADER_CHANGES, total, evidence)
                    .during(
                        history.at(changes.get(0).point() - 1),
                        history.at(changes.get(changes.size() - 1).point())))
            .as(frequent ? Severity.WARNING : Severity.NOTE));
  }

  private void restarts() {
    events.stream()
        .filter(one -> one.kind() == Kind.RESTART)
        .collect(Collectors.groupingBy(Event::member, TreeMap::new, Collectors.toList()))
        .forEach(
            (member, all) ->
                found.add(
                    Fault.RESTARTS.shownBy(
                        Source.PROMETHEUS
                            .on(
                                member,
                                Signal.RESTARTS,
                                all.size(),
                                "%s restarted %s, last by %s UTC."
                                    .formatted(
                                        member,
                                        Units.count(all.size(), "time"),
                                        history.time(all.get(all.size() - 1).point())))
                            .during(
                                history.at(all.get(0).point() - 1),
                                history.at(all.get(all.size() - 1).point())))));
  }

  private void writeRate() {
    excess(writes, perSec -> true)
        .ifPresentOrElse(
            all -> {
              int peak = Doubles.indexOf(writes, all.worst());
              found.fact(
                  "Writes peaked at "
                      + Units.number(all.worst())
                      + "/s, at "
                      + history.time(peak)
                      + " UTC.");
            },
            () ->
                found.missing(
                    "the write rate", "Check that Prometheus keeps etcd_mvcc_put_total."));
  }

  private void space() {
    Map<String, Long> sizes = new TreeMap<>();
    history
        .of(Signal.DB_BYTES)
        .forEach(
            (member, values) -> {
              // a member that has left the cluster has no current size
              if (Double.isFinite(values[values.length - 1])) {
                sizes.put(member, (long) values[values.length - 1]);
              }
            });
    SpaceRules rules = new SpaceRules(Source.PROMETHEUS, found);
    sizes.forEach(
        (member, bytes) ->
            rules.check(
                member,
                bytes,
                MemberState.ifSet((long) history.last(Signal.IN_USE_BYTES, member)),
                MemberState.ifSet((long) history.last(Signal.QUOTA_BYTES, member))));
    rules.compare(sizes);
    history.of(Signal.DB_BYTES).forEach(this::pastQuota);
    Growth.of(history)
        .ifPresentOrElse(
            this::growth,
            () ->
                found.missing(
                    "database growth", "Use a longer period that Prometheus has data for."));
  }

  private void pastQuota(String member, double[] sizes) {
    double[] quotas = history.of(Signal.QUOTA_BYTES).get(member);
    double[] shares = new double[sizes.length];
    Arrays.setAll(shares, point -> quotas == null ? Double.NaN : sizes[point] / quotas[point]);
    excess(shares, share -> share > SpaceRules.CRITICAL_SHARE)
        .ifPresent(
            excess ->
                found.add(
                    Fault.NEAR_QUOTA
                        .shownBy(
                            Source.PROMETHEUS.on(
                                member,
                                Signal.QUOTA_SHARE,
                                excess.worst(),
                                member + " was above 95% of its quota " + when(excess) + "."))
                        .withEach(one -> during(excess, one))));
  }

  private void growth(Growth growth) {
    String size =
        "The largest database, on "
            + growth.member()
            + ", has "
            + SpaceRules.size(growth.dbBytes());
    Instant full = growth.quotaReachedAt();
    if (growth.bytesPerDay() < 1) {
      found.fact(size + " and is not growing.");
      return;
    }
    String sentence =
        size
            + " and grows by "
            + SpaceRules.size((long) growth.bytesPerDay())
            + " per day."
            + (full == null
                ? ""
                : " At that rate it reaches its quota on "
                    + LocalDate.ofInstant(full, ZoneOffset.UTC)
                    + ".");
    // a trend says little about a time that is much longer than its observation
    Duration horizon =
        Comparators.min(
            MAX_HORIZON, Comparators.max(MIN_HORIZON, growth.observed().multipliedBy(4)));
    if (full != null && full.isBefore(history.at(history.points()).plus(horizon))) {
      found.add(
          Fault.NEAR_QUOTA
              .shownBy(
                  Source.PROMETHEUS.on(
                      growth.member(), Signal.GROWTH_BYTES_PER_DAY, growth.bytesPerDay(), sentence))
              .titled("a database is growing toward its quota"));
    } else {
      found.fact(sentence);
    }
  }

  private void coverage() {
    double[] any = history.median(Signal.HAS_LEADER);
    double share = (double) DoubleStream.of(any).filter(Double::isFinite).count() / any.length;
    if (share < MIN_COVERAGE) {
      found.missing(
          Units.percent(100 * (1 - share), 0) + " of the period, for which Prometheus has no data",
          "Check its retention and its targets.");
      return;
    }
    history
        .of(Signal.HAS_LEADER)
        .forEach(
            (member, values) -> {
              double own =
                  (double) DoubleStream.of(values).filter(Double::isFinite).count() / values.length;
              if (own < MIN_COVERAGE) {
                found.missing(
                    Units.percent(100 * (1 - own), 0) + " of the period on " + member,
                    "Read its log, unless it joined or left the cluster.");
              }
            });
  }
}
