package org.etcdbench.diagnose.capture;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;

/**
 * Client request rates, summed over the members that reported metrics.
 *
 * @param txnsPerSec transactions, whether or not their condition held
 * @param leasesPerSec lease grants
 * @param watches other clients' watches at the start of the capture
 * @param complete whether every member reported metrics
 */
record ClientCalls(
    double rangesPerSec,
    double putsPerSec,
    double txnsPerSec,
    double leasesPerSec,
    long watches,
    Sent sent,
    boolean complete) {
  private static final String SERVED = EtcdMetric.GRPC_HANDLED + "{grpc_code=OK,grpc_method=%s}";
  private static final String RANGES = SERVED.formatted("Range");
  private static final String STREAMED_RANGES = SERVED.formatted("RangeStream");
  private static final String PUTS = SERVED.formatted("Put");
  private static final String TXNS = SERVED.formatted("Txn");
  private static final String LEASES = SERVED.formatted("LeaseGrant");
  private static final String WATCH_ANSWERS = EtcdMetric.GRPC_SENT + "{grpc_method=Watch}";

  /** The size of a write response, which is little more than a header. */
  private static final int SMALL_ANSWER_BYTES = 35;

  /** Allows for watch responses that a member sends before it sees the cancellation. */
  private static final int ABSOLUTE_SLACK = 5;

  private static final double RELATIVE_SLACK = 1.01;

  /**
   * The responses that members sent during the capture, including those to the capture itself. All
   * components except {@code bytes} are response counts.
   */
  record Sent(double bytes, double watchAnswers, double ranges, double writes) {}

  /**
   * Computes rates from two scrapes; empty if no member reported metrics.
   *
   * @param all the cluster size
   */
  static Optional<ClientCalls> of(List<MemberMetrics> members, int all) {
    List<MemberMetrics> withMetrics = members.stream().filter(ClientCalls::hasMetrics).toList();
    if (withMetrics.isEmpty()) {
      return Optional.empty();
    }
    Sent sent =
        new Sent(
            count(withMetrics, EtcdMetric.CLIENT_SENT_BYTES.id()),
            count(withMetrics, WATCH_ANSWERS),
            count(withMetrics, RANGES) + count(withMetrics, STREAMED_RANGES),
            count(withMetrics, PUTS) + count(withMetrics, TXNS));
    return Optional.of(
        new ClientCalls(
            perSec(withMetrics, RANGES) + perSec(withMetrics, STREAMED_RANGES),
            perSec(withMetrics, PUTS),
            perSec(withMetrics, TXNS),
            perSec(withMetrics, LEASES),
            withMetrics.stream()
                .flatMap(member -> member.gauge(EtcdMetric.WATCHERS.id()).stream())
                .mapToLong(gauge -> Math.round(gauge.first()))
                .sum(),
            sent,
            withMetrics.size() == all));
  }

  /** Whether the member's counters cover the whole capture. */
  static boolean hasMetrics(MemberMetrics member) {
    return member.perSec(EtcdMetric.CLIENT_SENT_BYTES.id()).isPresent();
  }

  static String missingReason(MemberMetrics member) {
    return member.failure() == null ? "the member restarted" : member.failure();
  }

  /** A missing counter counts as 0, because etcd creates it on first use. */
  private static double perSec(List<MemberMetrics> members, String key) {
    return members.stream().mapToDouble(member -> member.perSec(key).orElse(0)).sum();
  }

  private static double count(List<MemberMetrics> members, String key) {
    return members.stream()
        .flatMap(member -> member.counter(key).stream())
        .mapToDouble(MetricReading.Counter::increase)
        .sum();
  }

  /**
   * The mean size of a read response in bytes. Empty if there were no reads, or if other clients
   * received watch events, whose size is unknown.
   *
   * @param ownWatch the traffic of the capture's own watch
   */
  OptionalDouble answerBytes(WriteTotals ownWatch) {
    double bytes = sent.bytes() - ownWatch.sentBytes() - SMALL_ANSWER_BYTES * sent.writes();
    boolean othersWatch =
        sent.watchAnswers() > RELATIVE_SLACK * ownWatch.answers() + ABSOLUTE_SLACK;
    return sent.ranges() == 0 || othersWatch || bytes <= 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(bytes / sent.ranges());
  }
}
