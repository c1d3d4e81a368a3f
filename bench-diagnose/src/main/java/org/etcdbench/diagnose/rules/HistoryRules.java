package org.etcdbench.diagnose.rules;

import com.google.common.collect.Sets;
import com.google.common.primitives.Doubles;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.DoublePredicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.History.Event;
import org.etcdbench.diagnose.rules.History.Kind;

/** Finds when each member exceeded the thresholds of etcd's alerts. */
public final class HistoryRules {
  /** From the alert {@code etcdMembersDown}. */
  private static final double MAX_PEER_FAILURES_PER_SEC = 0.01;

  private final History history;
  private final Conclusions found;
  private final List<Event> events;
  private final Coincidences coincidences;

  /** A member's syncs and commits are usually slow together, and share their coincidences. */
  private final Set<List<Object>> said = new HashSet<>();

  private HistoryRules(History history, Conclusions found) {
    this.history = history;
    this.found = found;
    this.events = history.events();
    this.coincidences = new Coincidences(history, events);
  }

  public static void check(History history, Conclusions found) {
    HistoryRules rules = new HistoryRules(history, found);
    rules.writeRate();
    new HistorySpace(history, found).check();
    rules.membership();
    Stream.of(LatencyMetric.values()).forEach(rules::latency);
    HistoryStalls.check(history, found);
    rules.outages(Signal.UP, Fault.MEMBER_DOWN, "could not be scraped");
    rules.outages(Signal.HAS_LEADER, Fault.NO_LEADER, "had no leader");
    rules.quorum();
    rules.peers();
    rules.requests();
    rules.leaderChanges();
    rules.restarts();
    HistoryCoverage.check(history, found);
  }

  private void latency(LatencyMetric metric) {
    Map<String, double[]> members = history.of(Signal.of(metric));
    members.values().stream()
        .flatMapToDouble(DoubleStream::of)
        .filter(Double::isFinite)
        .max()
        .stream()
        .mapToObj(metric::bucketOf)
        .filter(worst -> worst.toMs() <= metric.limitMs())
        .forEach(
            worst -> found.fact("The p99 of " + metric.noun() + " was " + worst.atWorst() + "."));
    members.forEach(
        (member, values) ->
            rate(values, ms -> metric.exceeds(metric.bucketOf(ms)))
                .or(() -> rate(values, ms -> metric.bucketOf(ms).toMs() > metric.limitMs()))
                .ifPresent(excess -> slow(metric, member, excess)));
  }

  private void slow(LatencyMetric metric, String member, Excess excess) {
    LatencyMetric.Range typical = metric.bucketOf(excess.main().typical());
    LatencyMetric.Range worst = metric.bucketOf(excess.main().worst());
    String peak = worst.equals(typical) ? "" : " At its peak it was " + worst.text() + ".";
    double[] leads = history.of(Signal.IS_LEADER).get(member);
    boolean leader =
        metric == LatencyMetric.WAL_SYNC && leads != null && leads[excess.main().from()] == 1;
    String more = peak + (leader ? " That member was the leader." : "");
    LatencyRules.judge(metric, Source.PROMETHEUS, member, typical, excess.when(history))
        .ifPresent(problem -> add(problem.withEach(one -> one.followedBy(more)), excess));
  }

  private Optional<Excess> rate(double[] values, DoublePredicate beyond) {
    return Excess.of(history, values, Excess.Scale.RATE, beyond);
  }

  /** Takes the share of each step for which a member was in order. */
  private Optional<Excess> outage(double[] shares) {
    double[] failed = DoubleStream.of(shares).map(share -> 1 - share).toArray();
    return Excess.of(history, failed, Excess.Scale.TIME_SHARE, share -> share > 1e-9);
  }

  private void outages(Signal signal, Fault fault, String what) {
    for (Map.Entry<String, double[]> member : history.of(signal).entrySet()) {
      outage(member.getValue())
          .ifPresent(
              excess -> {
                String sentence =
                    "%s %s for about %s %s."
                        .formatted(
                            member.getKey(),
                            what,
                            Units.period(excess.main().length()),
                            excess.when(history));
                Problem problem =
                    Problem.of(fault, Source.PROMETHEUS.on(member.getKey(), signal, 0, sentence));
                // a single scrape may have met a start or an ordinary election
                boolean once =
                    !excess.lasting() && excess.total().compareTo(history.windows().scrape()) <= 0;
                add(once ? problem.as(Severity.NOTE) : problem, excess);
              });
    }
  }

  /** The alert {@code etcdInsufficientMembers}. A member that has a leader proves a quorum. */
  private void quorum() {
    double[] present = new double[history.points()];
    Arrays.setAll(
        present,
        point -> {
          long down = history.known(Signal.UP, point).filter(share -> share == 0).count();
          boolean led = history.known(Signal.HAS_LEADER, point).anyMatch(share -> share > 0);
          return down > 0 && 2 * down >= history.known(Signal.UP, point).count() && !led ? 0 : 1;
        });
    outage(present)
        .ifPresent(
            excess ->
                add(
                    Problem.of(
                            Fault.QUORUM_LOST,
                            Source.PROMETHEUS.onCluster(
                                Signal.VOTERS_DOWN,
                                (double)
                                    history
                                        .known(Signal.UP, excess.main().to())
                                        .filter(share -> share == 0)
                                        .count(),
                                "At least half of the members could not be scraped "
                                    + excess.when(history)
                                    + ", and no other had a leader."))
                        .titled("a majority of the members was down or unreachable")
                        .advising(
                            "Read the members' logs of that time. If they were running, check the network and the certificates of Prometheus."),
                    excess));
  }

  /** Counts the members at the end of the period. Metrics do not show who votes. */
  public static Optional<Quorum> quorumAtEnd(History history) {
    int point = history.lastPoint();
    int up = 0;
    int down = 0;
    for (String member :
        Sets.union(history.of(Signal.UP).keySet(), history.of(Signal.HAS_LEADER).keySet())) {
      // a share between 0 and 1 does not show how the step ended
      DoubleSummaryStatistics shares =
          Stream.of(Signal.UP, Signal.HAS_LEADER)
              .flatMap(signal -> Stream.ofNullable(history.of(signal).get(member)))
              .mapToDouble(values -> values[point])
              .filter(Double::isFinite)
              .summaryStatistics();
      if (shares.getCount() > 0 && shares.getMin() > 0 && shares.getMin() < 1) {
        return Optional.empty();
      }
      up += shares.getCount() > 0 && shares.getMin() == 1 ? 1 : 0;
      down += shares.getCount() > 0 && shares.getMin() == 0 ? 1 : 0;
    }
    return up > 0 && up + down > 2
        ? Optional.of(new Quorum(up + down, up, down, false))
        : Optional.empty();
  }

  /** Finds a member that is cut off, or whose target disappeared with it. */
  private void peers() {
    history
        .of(Signal.PEER_FAILURES_PER_SEC)
        .forEach(
            (member, values) ->
                rate(values, perSec -> perSec > MAX_PEER_FAILURES_PER_SEC)
                    .filter(excess -> !wasDown(member, excess.main()))
                    .ifPresent(
                        excess ->
                            add(
                                Problem.of(
                                    Fault.PEERS,
                                    Source.PROMETHEUS.on(
                                        member,
                                        Signal.PEER_FAILURES_PER_SEC,
                                        excess.main().typical(),
                                        "The other members failed to send to "
                                            + member
                                            + " "
                                            + excess.when(history)
                                            + ".")),
                                excess)));
  }

  private boolean wasDown(String member, Excess.Period period) {
    double[] up = history.of(Signal.UP).get(member);
    return up != null
        && Arrays.stream(up, period.from(), period.to() + 1).anyMatch(share -> share < 1);
  }

  private void requests() {
    limit(
        Signal.BLOCKED_APPLIES_PER_SEC,
        0,
        Fault.LAGGING_WATCHER,
        perSec ->
            "served a slow watcher, and was blocked "
                + Units.trimmed(perSec, 2)
                + " times per second for longer than its backend commits explain,");
    limit(
        Signal.SLOW_APPLY_SHARE,
        MetricRules.MAX_SLOW_APPLY_SHARE,
        Fault.SLOW_REQUESTS,
        share -> "took over 100 ms to apply " + Units.percent(100 * share, 1) + " of its requests");
    limit(
        Signal.FAILED_PROPOSALS_PER_SEC,
        MetricRules.MAX_FAILED_PROPOSALS_PER_SEC,
        Fault.FAILED_REQUESTS,
        perSec -> "had " + Units.number(perSec) + " failed proposals per second");
    limit(
        Signal.FAILED_REQUEST_SHARE,
        MetricRules.MAX_FAILED_SHARE,
        Fault.FAILED_REQUESTS,
        share -> "failed " + Units.percent(100 * share, 1) + " of its requests");
    limit(
        Signal.FILES_SHARE,
        MetricRules.MAX_FILES_SHARE,
        Fault.FEW_FILES,
        share -> "used " + Units.percent(100 * share, 0) + " of them");
  }

  private void limit(Signal signal, double limit, Fault fault, DoubleFunction<String> what) {
    for (Map.Entry<String, double[]> member : history.of(signal).entrySet()) {
      rate(member.getValue(), value -> value > limit)
          .ifPresent(
              excess -> {
                double value = excess.main().typical();
                String sentence =
                    member.getKey() + " " + what.apply(value) + " " + excess.when(history) + ".";
                Problem problem =
                    Problem.of(
                        fault, Source.PROMETHEUS.on(member.getKey(), signal, value, sentence));
                boolean critical =
                    signal == Signal.FAILED_REQUEST_SHARE
                        && value > MetricRules.CRITICAL_FAILED_SHARE;
                add(critical ? problem.as(Severity.CRITICAL) : problem, excess);
              });
    }
  }

  /** A passing disturbance ranks one level lower. */
  private void add(Problem problem, Excess excess) {
    Severity lower = problem.severity() == Severity.CRITICAL ? Severity.WARNING : Severity.NOTE;
    String meanwhile = coincidences.during(excess.main());
    String unsaid =
        said.add(List.of(problem.fault(), problem.members(), meanwhile)) ? meanwhile : "";
    found.add(
        problem
            .as(excess.lasting() ? problem.severity() : lower)
            .withEach(one -> excess.dated(history, one).followedBy(unsaid)));
  }

  private void membership() {
    for (Kind kind : List.of(Kind.JOIN, Kind.DEPARTURE)) {
      List<Event> changes = events.stream().filter(one -> one.kind() == kind).toList();
      if (!changes.isEmpty()) {
        found.fact(
            "%s %s by %s UTC."
                .formatted(
                    Words.list(changes.stream().map(Event::member).sorted().toList()),
                    kind == Kind.JOIN ? "joined" : "left",
                    history.time(changes.get(changes.size() - 1).point())));
      }
    }
  }

  private void leaderChanges() {
    List<Event> changes = events.stream().filter(one -> one.kind() == Kind.LEADER_CHANGE).toList();
    if (changes.isEmpty()) {
      if (!history.of(Signal.LEADER_CHANGES).isEmpty()) {
        found.fact("The leader did not change.");
      } else if (history.series().containsKey(Signal.ELECTIONS_WON)) {
        found.fact("Every scrape found the same leader.");
      } else {
        found.missing(
            "the history of leader changes",
            "Check that Prometheus keeps " + EtcdMetric.LEADER_CHANGES + ".");
      }
      return;
    }
    long window = Math.max(1, LeaderChanges.WINDOW.dividedBy(history.step()));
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
    boolean frequent = within.applyAsInt(worst) >= LeaderChanges.MANY;
    found.add(
        Problem.of(
                Fault.ELECTIONS,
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
                    Problem.of(
                        Fault.RESTARTS,
                        Source.PROMETHEUS
                            .on(
                                member,
                                Signal.RESTARTS,
                                all.size(),
                                "%s restarted %sby %s UTC."
                                    .formatted(
                                        member,
                                        all.size() == 1 ? "" : all.size() + " times, last ",
                                        history.time(all.get(all.size() - 1).point())))
                            .during(
                                history.at(all.get(0).point() - 1),
                                history.at(all.get(all.size() - 1).point())))));
  }

  private void writeRate() {
    double[] writes = history.median(Signal.WRITES_PER_SEC);
    DoubleStream.of(writes)
        .filter(Double::isFinite)
        .max()
        .ifPresentOrElse(
            peak ->
                found.fact(
                    "Writes peaked at %s/s, at %s UTC."
                        .formatted(
                            Units.number(peak), history.time(Doubles.indexOf(writes, peak)))),
            () ->
                found.missing(
                    "the write rate", "Check that Prometheus keeps " + EtcdMetric.PUTS + "."));
  }
}
