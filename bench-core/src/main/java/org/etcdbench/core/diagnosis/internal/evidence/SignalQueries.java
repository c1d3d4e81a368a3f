package org.etcdbench.core.diagnosis.internal.evidence;

import java.time.Duration;
import java.util.stream.Collectors;
import org.etcdbench.core.diagnosis.internal.History;
import org.etcdbench.core.diagnosis.internal.LatencyMetric;
import org.etcdbench.core.diagnosis.internal.MetricRules;
import org.etcdbench.core.diagnosis.internal.Signal;

/**
 * The PromQL of each signal of a history.
 *
 * @param memberLabel the label that tells members apart
 */
record SignalQueries(LabelSelector cluster, String memberLabel, Duration step) {
  static final String HAS_LEADER = "etcd_server_has_leader";

  /** The label with the ID of a peer. */
  static final String PEER = "To";

  /** With fewer slow applies than this per second, their share is just chance. */
  private static final String MIN_SLOW_PER_SEC = "0.02";

  /** The query has one series for each member, or for each peer. */
  String of(Signal signal) {
    return switch (signal) {
      case UP -> share("up");
      case HAS_LEADER -> share(HAS_LEADER);
      case IS_LEADER -> gauge("etcd_server_is_leader");
      case LEADER_CHANGES -> gauge("etcd_server_leader_changes_seen_total");
      case START_TIME -> ofMembers(gauge("process_start_time_seconds"));
      case WAL_SYNC_P99_MS -> p99Ms(LatencyMetric.WAL_SYNC, cluster);
      case COMMIT_P99_MS -> p99Ms(LatencyMetric.COMMIT, cluster);
      case ROUND_TRIP_P99_MS -> p99Ms(LatencyMetric.ROUND_TRIP, cluster);
      case REQUEST_P99_MS -> p99Ms(LatencyMetric.REQUEST, clients());
      case SLOW_APPLY_SHARE ->
          "(%s > %s) / (%s > 0)"
              .formatted(
                  rate("etcd_server_slow_apply_total"),
                  MIN_SLOW_PER_SEC,
                  MetricRules.APPLIED.stream().map(this::rate).collect(Collectors.joining(" + ")));
      case PEER_FAILURES_PER_SEC ->
          "max by (" + PEER + ") (" + rates(cluster, "etcd_network_peer_sent_failures_total") + ")";
      // etcd 3.3 has only the older names
      case WRITES_PER_SEC -> writes("etcd_mvcc") + " or " + writes("etcd_debugging_mvcc");
      case READS_PER_SEC -> rate("etcd_mvcc_range_total");
      case FAILED_PROPOSALS_PER_SEC -> rate("etcd_server_proposals_failed_total");
      case FAILED_REQUEST_SHARE -> failedShare();
      case FILES_SHARE -> ofMembers(gauge("process_open_fds") + " / " + gauge("process_max_fds"));
      case DB_BYTES -> gauge("etcd_mvcc_db_total_size_in_bytes");
      case IN_USE_BYTES -> gauge("etcd_mvcc_db_total_size_in_use_in_bytes");
      case QUOTA_BYTES -> gauge("etcd_server_quota_backend_bytes");
      default -> throw new IllegalArgumentException(signal + " is not a time series");
    };
  }

  /** Several replicas of Prometheus may have scraped a member, so its series are not added. */
  private String perMember(String series) {
    return "max by (" + memberLabel + ") (" + series + ")";
  }

  private String gauge(String metric) {
    return perMember(cluster.of(metric));
  }

  private String share(String metric) {
    return perMember(
        "avg_over_time("
            + cluster.of(metric)
            + "["
            + History.gaugeWindow(step).toSeconds()
            + "s])");
  }

  /** Every Go program has the process metrics. */
  private String ofMembers(String series) {
    return series + " and " + gauge(HAS_LEADER);
  }

  private String rates(LabelSelector selector, String metric) {
    return "rate(" + selector.of(metric) + "[" + History.rateWindow(step).toSeconds() + "s])";
  }

  private String rate(String metric) {
    return perMember(rates(cluster, metric));
  }

  private String writes(String prefix) {
    return rate(prefix + "_put_total") + " + " + rate(prefix + "_delete_total");
  }

  private LabelSelector clients() {
    return cluster.and("grpc_method", "=~", String.join("|", LatencyMetric.CLIENT_METHODS));
  }

  /**
   * Selecting the codes avoids reading hundreds of series. A learner refuses requests by design.
   */
  private String failedShare() {
    String sum = "sum by (" + memberLabel + ") (%s)";
    String handled = "grpc_server_handled_total";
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
                    + cluster.of("etcd_server_is_learner")
                    + "["
                    + History.rateWindow(step).toSeconds()
                    + "s])"));
  }

  /** Takes the slowest peer of a round trip. The comparison drops the NaN of an idle period. */
  private String p99Ms(LatencyMetric metric, LabelSelector selector) {
    return "1000 * "
        + perMember(
            "histogram_quantile(0.99, sum by (%s, le, %s) (%s)) >= 0"
                .formatted(memberLabel, PEER, rates(selector, metric.metric() + "_bucket")));
  }
}
