package org.etcdbench.diagnose.rules;

import com.google.common.math.Quantiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.jspecify.annotations.Nullable;

/** Judges dumps of {@code /metrics}, by the thresholds of etcd's alerts ({@code contrib/mixin}). */
public final class MetricRules {
  /** The status codes that etcd's alert counts as failures. */
  public static final List<String> FAILURE_CODES =
      List.of(
          "Unknown",
          "FailedPrecondition",
          "ResourceExhausted",
          "Internal",
          "Unavailable",
          "DataLoss",
          "DeadlineExceeded");

  static final double MAX_FAILED_SHARE = 0.01;
  static final double CRITICAL_FAILED_SHARE = 0.05;

  /** Above this share, the p99 of applies exceeds the 100 ms from which etcd warns. */
  static final double MAX_SLOW_APPLY_SHARE = 0.01;

  /** The requests that etcd applies or reads locally. */
  public static final List<EtcdMetric> APPLIED =
      List.of(EtcdMetric.RANGES, EtcdMetric.PUTS, EtcdMetric.DELETES);

  /** A healthy login takes 50 to 200 ms for bcrypt, and a few at once may share a CPU. */
  private static final int MAX_LOGIN_MS = 1000;

  private static final int MIN_SLOW_APPLIES = 5;
  static final double MAX_FAILED_PROPOSALS_PER_SEC = 5;
  static final double MAX_FILES_SHARE = 0.8;

  private static final String HOW =
      "Save the whole page of each member: curl https://MEMBER:2379/metrics";

  private final Conclusions found;
  private final String member;

  /** The p99s of all members so far. */
  private final LatencyRules p99s;

  /** The write rates of all members so far. */
  private final List<Double> putsPerSec;

  /** Counts over a period, whose length may be unknown. */
  private record Period(MetricsDump counts, String words, Optional<Duration> length) {}

  private MetricRules(
      String member, Conclusions found, LatencyRules p99s, List<Double> putsPerSec) {
    this.p99s = p99s;
    this.putsPerSec = putsPerSec;
    this.member = member;
    this.found = found;
  }

  /**
   * Judges each member's totals, and the increase between its first and last dump.
   *
   * @param interval the time between those dumps, if known
   * @param outdated whether other evidence is later than a dump, whose gauges are then history
   */
  public static void check(
      List<MetricsDump> dumps,
      Optional<Duration> interval,
      Predicate<MetricsDump> outdated,
      Conclusions found) {
    Map<String, Long> sizes = new LinkedHashMap<>();
    LatencyRules p99s = new LatencyRules();
    LeaderChanges elections = new LeaderChanges();
    List<Double> putsPerSec = new ArrayList<>();
    for (List<MetricsDump> ordered : MetricsDump.byMember(dumps)) {
      MetricsDump last = ordered.get(ordered.size() - 1);
      MetricRules rules = new MetricRules(last.source(), found, p99s, putsPerSec);
      rules.check(ordered, interval, elections);
      if (outdated.test(last)) {
        Conclusions then = new Conclusions();
        new MetricRules(last.source(), then, p99s, putsPerSec).gauges(last);
        for (Problem problem : then.problems()) {
          // a status says nothing about open files
          if (problem.fault() == Fault.FEW_FILES) {
            found.add(problem);
          } else {
            found.earlier(problem);
          }
        }
      } else {
        rules.gauges(last);
        if (!last.isAlone()) {
          last.dbBytes().ifPresent(bytes -> sizes.put(last.source(), (long) bytes));
        }
      }
    }
    p99s.report(found);
    elections.report(found);
    if (!putsPerSec.isEmpty()) {
      // a member that catches up applies more than clients write
      found.fact(
          "The cluster applied "
              + Units.number(Quantiles.median().compute(putsPerSec))
              + " puts/s.");
    }
    new SpaceRules(Source.METRICS, found).compare(sizes);
  }

  private void check(
      List<MetricsDump> ordered, Optional<Duration> interval, LeaderChanges elections) {
    MetricsDump last = ordered.get(ordered.size() - 1);
    List<Period> periods =
        new ArrayList<>(List.of(new Period(last, MetricsDump.SINCE_START, last.uptime())));
    if (ordered.size() == 1) {
      found.missing(
          "current rates, because one dump gives totals since the start",
          "Add a second dump of each member, and give the time between them with --interval.");
    } else {
      String words = MetricsDump.between(interval);
      last.since(ordered.get(0))
          .ifPresentOrElse(
              increase -> periods.add(0, new Period(increase, words, interval)),
              () ->
                  found.add(
                      Problem.of(
                          Fault.RESTARTS,
                          Source.METRICS.on(
                              member,
                              Signal.RESTARTS,
                              1,
                              member + " restarted between the dumps."))));
      writeRate(periods, interval);
    }
    Stream.of(LatencyMetric.values()).forEach(metric -> latency(metric, periods, last));
    // a learner refuses most requests by design
    if (!last.isLearner()) {
      periods.forEach(period -> failedRequests(period, !period.counts().equals(last)));
    }
    Stalls.check(member, ordered, interval).forEach(found::add);
    periods.forEach(this::failedProposals);
    periods.forEach(this::slowApplies);
    periods.forEach(this::slowLogins);
    fewLogins(last);
    new WatcherRules(member, found).check(ordered);
    periods.forEach(one -> elections.add(member, one.counts(), one.words(), one.length()));
  }

  private void writeRate(List<Period> periods, Optional<Duration> interval) {
    if (interval.isEmpty()) {
      found.missing(
          "rates, because the time between the dumps is unknown", "Give it with --interval.");
    } else if (periods.size() > 1) {
      MetricsDump counts = periods.get(0).counts();
      Stream.of(EtcdMetric.PUTS, EtcdMetric.PUTS_BEFORE_3_4)
          .flatMapToDouble(name -> counts.sum(name).stream())
          .findFirst()
          .ifPresent(puts -> putsPerSec.add(puts * Units.MS_PER_S / interval.get().toMillis()));
    }
  }

  private void latency(LatencyMetric metric, List<Period> periods, MetricsDump last) {
    boolean judged = false;
    for (Period period : periods) {
      Optional<LatencyMetric.Range> p99 = period.counts().p99(metric);
      p99.ifPresent(range -> p99s.add(metric, member, range, period.words()));
      judged |= p99.isPresent();
    }
    boolean reported = last.sum(metric.metric() + "_count").isPresent();
    // a whole page has no round trips if the member has no peers
    boolean alone =
        metric == LatencyMetric.ROUND_TRIP
            && !reported
            && last.uptime().isPresent()
            && last.sum(EtcdMetric.PEER_SENT_BYTES).isEmpty();
    if (!judged && metric != LatencyMetric.REQUEST && !alone) {
      found.missing(
          metric.noun(),
          reported
              ? "Repeat when each member has counted " + LatencyMetric.MIN_SAMPLES + " of them."
              : HOW);
    }
  }

  private static boolean isLogin(Map<String, String> labels) {
    return "Authenticate".equals(labels.get("grpc_method"));
  }

  private void slowLogins(Period period) {
    Optional<LatencyMetric.Range> slow =
        period
            .counts()
            .p99(LatencyMetric.REQUEST, MetricRules::isLogin)
            .filter(p99 -> p99.fromMs() >= MAX_LOGIN_MS);
    if (slow.isPresent()) {
      String sentence =
          "On %s, the p99 of logins was %s %s; the limit is %s ms."
              .formatted(member, slow.get().text(), period.words(), Units.number(MAX_LOGIN_MS));
      found.add(
          Problem.of(
                  Fault.AUTHENTICATION,
                  Source.METRICS.on(member, Signal.LOGIN_P99_MS, slow.get().fromMs(), sentence))
              .titled("logins were slow"));
    }
  }

  /**
   * Most clusters have few logins, so the lack of a p99 matters only if they were slow on average.
   */
  private void fewLogins(MetricsDump dump) {
    EtcdMetric metric = EtcdMetric.GRPC_HANDLING;
    double logins = dump.sum(metric + "_count", MetricRules::isLogin).orElse(0);
    double totalMs = Units.MS_PER_S * dump.sum(metric + "_sum", MetricRules::isLogin).orElse(0);
    if (logins > 0
        && totalMs > MAX_LOGIN_MS * logins
        && dump.p99(LatencyMetric.REQUEST, MetricRules::isLogin).isEmpty()) {
      found.missing(
          "the p99 of logins on " + member + ", whose mean was " + Units.time(totalMs / logins),
          "Save its whole page when it has counted " + LatencyMetric.MIN_SAMPLES + " of them.");
    }
  }

  /** Only failures that are known to be current can be critical. */
  private void failedRequests(Period period, boolean current) {
    Predicate<Map<String, String>> ofClients = MetricsDump::ofClients;
    String handled = EtcdMetric.GRPC_HANDLED.id();
    double all = period.counts().sum(handled, ofClients).orElse(0);
    double failed =
        period
            .counts()
            .sum(
                handled,
                ofClients.and(
                    labels -> FAILURE_CODES.contains(labels.getOrDefault("grpc_code", ""))))
            .orElse(0);
    if (all >= LatencyMetric.MIN_SAMPLES && failed > MAX_FAILED_SHARE * all) {
      boolean critical = current && failed > CRITICAL_FAILED_SHARE * all;
      found.add(
          Problem.of(
                  Fault.FAILED_REQUESTS,
                  Source.METRICS.on(
                      member,
                      Signal.FAILED_REQUEST_SHARE,
                      failed / all,
                      "On %s, %s of the requests failed %s; the limit is 1%%."
                          .formatted(member, Units.percent(100 * failed / all, 1), period.words())))
              .as(critical ? Severity.CRITICAL : Severity.WARNING));
    }
  }

  private void slowApplies(Period period) {
    double slow = period.counts().sum(EtcdMetric.SLOW_APPLIES).orElse(0);
    double all = APPLIED.stream().mapToDouble(name -> period.counts().sum(name).orElse(0)).sum();
    if (slow >= MIN_SLOW_APPLIES && slow <= all && slow > MAX_SLOW_APPLY_SHARE * all) {
      found.add(
          Problem.of(
              Fault.SLOW_REQUESTS,
              Source.METRICS.on(
                  member,
                  Signal.SLOW_APPLY_SHARE,
                  slow / all,
                  "On %s, %s of the requests took over 100 ms to apply %s."
                      .formatted(member, Units.percent(100 * slow / all, 1), period.words()))));
    }
  }

  private void failedProposals(Period period) {
    long proposals = (long) period.counts().sum(EtcdMetric.FAILED_PROPOSALS).orElse(0);
    if (proposals > 0) {
      boolean many =
          period
              .length()
              .filter(time -> proposals > MAX_FAILED_PROPOSALS_PER_SEC * time.toSeconds())
              .isPresent();
      found.add(
          Problem.of(
                  Fault.FAILED_REQUESTS,
                  Source.METRICS.on(
                      member,
                      Signal.FAILED_PROPOSALS,
                      (double) proposals,
                      "On %s, %s failed %s."
                          .formatted(member, Units.count(proposals, "proposal"), period.words())))
              .as(many ? Severity.WARNING : Severity.NOTE));
    }
  }

  private void gauges(MetricsDump dump) {
    if (dump.lacksLeader()) {
      found.add(
          Problem.of(
              Fault.NO_LEADER,
              Source.METRICS.on(
                  member, Signal.HAS_LEADER, 0, member + " reports that it has no leader.")));
    }
    OptionalDouble dbBytes = dump.dbBytes();
    if ((!dump.hasLeader() && !dump.lacksLeader()) || dbBytes.isEmpty()) {
      found.missing("the leader or the database size", HOW);
    }
    dbBytes.ifPresent(
        bytes ->
            new SpaceRules(Source.METRICS, found)
                .check(
                    member,
                    (long) bytes,
                    whole(dump, EtcdMetric.IN_USE_BYTES),
                    dump.quotaBytes().orElse(null)));
    double open = dump.sum(EtcdMetric.OPEN_FILES).orElse(0);
    double limit = dump.sum(EtcdMetric.MAX_FILES).orElse(Double.NaN);
    if (open > MAX_FILES_SHARE * limit) {
      found.add(
          Problem.of(
              Fault.FEW_FILES,
              Source.METRICS.on(
                  member,
                  Signal.FILES_SHARE,
                  open / limit,
                  "%s has %s of %s open.".formatted(member, (long) open, (long) limit))));
    }
    double unapplied =
        dump.sum(EtcdMetric.COMMITTED).orElse(0) - dump.sum(EtcdMetric.APPLIED).orElse(Double.NaN);
    if (unapplied > MemberState.MAX_UNAPPLIED) {
      found.add(
          Problem.of(
              Fault.APPLY_LAG,
              Source.METRICS.on(
                  member,
                  Signal.UNAPPLIED_ENTRIES,
                  unapplied,
                  member + " has " + Units.number((long) unapplied) + " entries to apply.")));
    }
    dump.version()
        .flatMap(version -> KnownBugs.of(Source.METRICS, member, version))
        .ifPresent(found::add);
  }

  private static @Nullable Long whole(MetricsDump dump, EtcdMetric name) {
    return MemberState.ifSet((long) dump.sum(name).orElse(0));
  }
}
