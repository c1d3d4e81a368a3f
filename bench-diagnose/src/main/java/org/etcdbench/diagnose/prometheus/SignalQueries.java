package org.etcdbench.diagnose.prometheus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.core.verdict.cause.WatcherDelays;
import org.etcdbench.diagnose.rules.MetricRules;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Stalls;
import org.etcdbench.diagnose.rules.Windows;

/**
 * The PromQL of each signal of a history.
 *
 * @param memberLabel the labels that tell members apart, separated by commas
 */
record SignalQueries(LabelSelector cluster, String memberLabel, TimeGrid grid, Windows windows) {

  /** The label with the ID of a peer. */
  static final String PEER = "To";

  /** With fewer slow applies than this per second, their share is just chance. */
  private static final String MIN_SLOW_PER_SEC = "0.02";

  /** The query has one series for each member, or for each peer. */
  String of(Signal signal) {
    return switch (signal) {
      case UP -> perMember(share("up"));
      // every server that scrapes a member gets the same value, so the worst is the true one
      case HAS_LEADER -> "min by (" + memberLabel + ") (" + share(EtcdMetric.HAS_LEADER.id()) + ")";
      case IS_LEADER -> gauge(EtcdMetric.IS_LEADER);
      case LEADER_CHANGES -> gauge(EtcdMetric.LEADER_CHANGES);
      case START_TIME -> ofMembers(gauge(EtcdMetric.START_TIME));
      case WAL_SYNC_P99_MS -> p99Ms(LatencyMetric.WAL_SYNC, cluster);
      case COMMIT_P99_MS -> p99Ms(LatencyMetric.COMMIT, cluster);
      case ROUND_TRIP_P99_MS -> p99Ms(LatencyMetric.ROUND_TRIP, cluster);
      case REQUEST_P99_MS -> p99Ms(LatencyMetric.REQUEST, clients());
      case SLOW_APPLY_SHARE ->
          "(%s > %s) / (%s > 0)"
              .formatted(
                  rate(EtcdMetric.SLOW_APPLIES),
                  MIN_SLOW_PER_SEC,
                  MetricRules.APPLIED.stream().map(this::rate).collect(Collectors.joining(" + ")));
      case BLOCKED_APPLIES_PER_SEC -> blockedByWatchers();
      case LONG_SYNCS_PER_SEC -> above(EtcdMetric.WAL_SYNC, Stalls.LONG_SYNC_SEC);
      case LATE_HEARTBEATS_PER_SEC -> rate(EtcdMetric.LATE_HEARTBEATS);
      case PEER_FAILURES_PER_SEC ->
          "max by (" + PEER + ") (" + rates(cluster, EtcdMetric.PEER_SEND_FAILURES.id()) + ")";
      case WRITES_PER_SEC ->
          total(EtcdMetric.PUTS, EtcdMetric.DELETES)
              + " or "
              + total(EtcdMetric.PUTS_BEFORE_3_4, EtcdMetric.DELETES_BEFORE_3_4);
      case READS_PER_SEC -> rate(EtcdMetric.RANGES);
      case FAILED_PROPOSALS_PER_SEC -> rate(EtcdMetric.FAILED_PROPOSALS);
      case FAILED_REQUEST_SHARE -> failedShare();
      case FILES_SHARE ->
          ofMembers(gauge(EtcdMetric.OPEN_FILES) + " / " + gauge(EtcdMetric.MAX_FILES));
      case DB_BYTES -> gauge(EtcdMetric.DB_BYTES);
      case IN_USE_BYTES -> gauge(EtcdMetric.IN_USE_BYTES);
      case QUOTA_BYTES -> gauge(EtcdMetric.QUOTA_BYTES);
      default -> throw new IllegalArgumentException(signal + " is not a time series");
    };
  }

  /** Several replicas of Prometheus may have scraped a member, so its series are not added. */
  private String perMember(String series) {
    return "max by (" + memberLabel + ") (" + series + ")";
  }

  /**
   * How often each member became the leader, as far as scrapes at this interval show. The window is
   * a little shorter than the step, because before version 3 it includes both of its ends.
   */
  String electionsWon(Duration interval) {
    String series = cluster.of(EtcdMetric.IS_LEADER.id());
    return "count_over_time((%s > %s)[%sms:%ss])"
        .formatted(
            perMember(latest(series, windows.scrape(), grid.offset(Duration.ZERO))),
            perMember(latest(series, windows.scrape(), grid.offset(interval))),
            grid.step().toMillis() - 1,
            interval.toSeconds());
  }

  /** Each series of the members, with the start time of its process as the value if possible. */
  static String targets(LabelSelector cluster, String metric, TimeGrid grid, Windows windows) {
    UnaryOperator<String> seen =
        name ->
            "max_over_time(%s[%ss]%s)"
                .formatted(
                    cluster.of(name), windows.gauge().toSeconds(), grid.offset(Duration.ZERO));
    return "(%s * 0 + 1) * ignoring (server_id) group_left () %s or %1$s * 0 + 1"
        .formatted(seen.apply(metric), seen.apply(EtcdMetric.START_TIME.id()));
  }

  /** The last sample of each series. By itself, Prometheus looks back only 5 minutes. */
  static String latest(String series, Duration scrape, String offset) {
    return scrape.compareTo(Windows.USUAL_SCRAPE) <= 0
        ? series + offset
        : "last_over_time(" + series + "[" + scrape.toSeconds() + "s]" + offset + ")";
  }

  private String gauge(EtcdMetric metric) {
    return gauge(metric.id());
  }

  private String gauge(String metric) {
    return perMember(latest(cluster.of(metric), windows.scrape(), grid.offset(Duration.ZERO)));
  }

  private String over(LabelSelector selector, String metric, Duration window) {
    return selector.of(metric) + "[" + window.toSeconds() + "s]" + grid.offset(Duration.ZERO);
  }

  private String share(String metric) {
    return "avg_over_time(" + over(cluster, metric, windows.gauge()) + ")";
  }

  /** Every Go program has the process metrics. */
  private String ofMembers(String series) {
    return series + " and " + gauge(EtcdMetric.HAS_LEADER);
  }

  private String rates(LabelSelector selector, String metric) {
    return "rate(" + over(selector, metric, windows.rate()) + ")";
  }

  private String rate(EtcdMetric metric) {
    return perMember(rates(cluster, metric.id()));
  }

  /**
   * {@link WatcherDelays#frequent}, while a quarter of the scrapes or more found a slow watcher.
   */
  private String blockedByWatchers() {
    List<String> ways = new ArrayList<>();
    for (WatcherDelays.Threshold threshold : WatcherDelays.Threshold.values()) {
      ways.add(frequent(above(EtcdMetric.APPLY, threshold.applySeconds()), threshold));
    }
    String withoutHistogram =
        "(%s unless %s)"
            .formatted(rate(EtcdMetric.SLOW_APPLIES), gauge(EtcdMetric.APPLY + "_count"));
    ways.add(frequent(withoutHistogram, WatcherDelays.Threshold.LONG));
    return "(%s) and %s > 0"
        .formatted(
            String.join(" or ", ways),
            perMember(
                "quantile_over_time(0.75, "
                    + over(cluster, EtcdMetric.SLOW_WATCHERS.id(), windows.rate())
                    + ")"));
  }

  private String frequent(String blocked, WatcherDelays.Threshold threshold) {
    String commits =
        "(" + perMember(rates(cluster, EtcdMetric.BACKEND_COMMIT + "_count")) + " > 0)";
    String passes = rate(EtcdMetric.EVENTS) + " / " + WatcherDelays.MIN_EVENTS_PER_PASS;
    return "(%1$s > %2$s > %3$s * %4$s >= %5$s * %6$s and (%1$s <= %7$s or %6$s <= %7$s))"
        .formatted(
            blocked,
            MIN_SLOW_PER_SEC,
            WatcherDelays.MIN_BLOCKED_PER_SLOW_COMMIT,
            above(EtcdMetric.BACKEND_COMMIT, threshold.commitSeconds()),
            WatcherDelays.MIN_BLOCKED_PER_COMMIT,
            commits,
            passes);
  }

  /** The rate of a histogram's observations that exceed one of its bounds. */
  private String above(EtcdMetric histogram, double bound) {
    return perMember(
        "sum without (op, success, version) (%s - ignoring (le) %s)"
            .formatted(
                rates(cluster, histogram + "_count"),
                rates(cluster.and("le", "=", Double.toString(bound)), histogram + "_bucket")));
  }

  private String total(EtcdMetric first, EtcdMetric second) {
    return rate(first) + " + " + rate(second);
  }

  private LabelSelector clients() {
    return cluster.and("grpc_method", "=~", String.join("|", LatencyMetric.CLIENT_METHODS));
  }

  /**
   * Selecting the codes avoids reading hundreds of series. A learner refuses requests by design.
   */
  private String failedShare() {
    String sum = "sum by (" + memberLabel + ") (%s)";
    String handled = EtcdMetric.GRPC_HANDLED.id();
    String failed =
        sum.formatted(
            rates(
                clients().and("grpc_code", "=~", String.join("|", MetricRules.FAILURE_CODES)),
                handled));
    String ok = sum.formatted(rates(clients().and("grpc_code", "=", "OK"), handled));
    return "1 / (1 + %s / (%s > 0)) unless %s == 1"
        .formatted(
            ok,
            failed,
            perMember(
                "max_over_time("
                    + over(cluster, EtcdMetric.IS_LEARNER.id(), windows.rate())
                    + ")"));
  }

  /** Takes the slowest peer of a round trip. The comparison drops the NaN of an idle period. */
  private String p99Ms(LatencyMetric metric, LabelSelector selector) {
    return "1000 * "
        + perMember(
            "histogram_quantile(0.99, sum by (%s, le, %s) (%s)) >= 0"
                .formatted(memberLabel, PEER, rates(selector, metric.metric() + "_bucket")));
  }
}
