package org.etcdbench.core.capture;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;

/**
 * What clients asked of members, by the members' own counters. All are sums over those members that
 * told them.
 *
 * @param rangesPerSec reads of one key or of many
 * @param putsPerSec writes of one key without a condition
 * @param txnsPerSec transactions, whatever became of them
 * @param leasesPerSec leases that were granted
 * @param watches how many others watched keys when it began
 * @param sent what members sent to clients
 * @param complete whether all members of the cluster told it
 */
record ClientCalls(
    double rangesPerSec,
    double putsPerSec,
    double txnsPerSec,
    double leasesPerSec,
    long watches,
    Sent sent,
    boolean complete) {
  private static final String SERVED = "grpc_server_handled_total{grpc_code=OK,grpc_method=%s}";
  private static final String RANGES = SERVED.formatted("Range");
  private static final String PUTS = SERVED.formatted("Put");
  private static final String TXNS = SERVED.formatted("Txn");
  private static final String LEASES = SERVED.formatted("LeaseGrant");
  private static final String WATCHES = "etcd_debugging_mvcc_watcher_total";
  private static final String WATCH_ANSWERS = "grpc_server_msg_sent_total{grpc_method=Watch}";
  private static final String SENT_BYTES = "etcd_network_client_grpc_sent_bytes_total";

  /** A header and little else: what a write is answered with. */
  private static final int SMALL_ANSWER_BYTES = 35;

  /** A member sends some more answers to a watch until it knows that it is over. */
  private static final int FEW = 5;

  private static final double MORE = 1.01;

  /**
   * What members sent while they were watched.
   *
   * @param bytes of all answers to clients, ours among them
   * @param watchAnswers how many of these told somebody, or us, of changes
   * @param ranges how many were answers to reads
   * @param writes how many were answers to writes
   */
  record Sent(double bytes, double watchAnswers, double ranges, double writes) {}

  /**
   * Of members whose metrics were read twice; empty if no member told any.
   *
   * @param all how many members the cluster has
   */
  static Optional<ClientCalls> of(List<MemberMetrics> members, int all) {
    List<MemberMetrics> told = members.stream().filter(ClientCalls::told).toList();
    if (told.isEmpty()) {
      return Optional.empty();
    }
    Sent sent =
        new Sent(
            count(told, SENT_BYTES),
            count(told, WATCH_ANSWERS),
            count(told, RANGES),
            count(told, PUTS) + count(told, TXNS));
    return Optional.of(
        new ClientCalls(
            perSec(told, RANGES),
            perSec(told, PUTS),
            perSec(told, TXNS),
            perSec(told, LEASES),
            told.stream()
                .flatMap(member -> member.gauge(WATCHES).stream())
                .mapToLong(gauge -> Math.round(gauge.first()))
                .sum(),
            sent,
            told.size() == all));
  }

  /** Whether a member told them from beginning to end. */
  static boolean told(MemberMetrics member) {
    return member.perSec(SENT_BYTES).isPresent();
  }

  /** Why one did not. */
  static String whySilent(MemberMetrics member) {
    return member.failure() == null ? "the member restarted" : member.failure();
  }

  /** A member has no counter of what never happened. */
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
   * How large an answer to a read is, in bytes; a mean. Empty if there was none, or if others watch
   * changes too: what they are sent is not known.
   *
   * @param ours what was sent to us meanwhile
   */
  OptionalDouble answerBytes(Writes ours) {
    double bytes = sent.bytes() - ours.sentBytes() - SMALL_ANSWER_BYTES * sent.writes();
    boolean othersWatch = sent.watchAnswers() > MORE * ours.answers() + FEW;
    return sent.ranges() == 0 || othersWatch || bytes <= 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(bytes / sent.ranges());
  }
}
