package org.etcdbench.cluster.operate;

import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.etcdbench.cluster.Answer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.MemberLinks;
import org.etcdbench.cluster.NotPermittedException;
import org.etcdbench.core.result.member.MemberHealth;

/**
 * Checks health as etcdctl 3.5 does: each member must serve a linearizable read, and no alarm may
 * be active. A permission error counts as healthy. Learners get a serializable read instead.
 *
 * <p>A second read is timed, because the first includes connection setup.
 */
record HealthCheck(MemberLinks members) {

  List<MemberHealth> run() throws InterruptedException {
    List<MemberHealth> reads = members.all(HealthCheck::readTwice, HealthCheck::ofRead);
    String alarms = reads.stream().anyMatch(MemberHealth::healthy) ? alarms() : "";
    return alarms.isEmpty()
        ? reads
        : reads.stream().map(health -> withAlarms(health, alarms)).toList();
  }

  private static CompletableFuture<Answer<RangeResponse>> readTwice(MemberLink link) {
    return link.readThroughLeader()
        .thenCompose(
            first -> {
              if (first instanceof Answer.Given) {
                return link.readThroughLeader();
              }
              return first.ofLearner() ? link.readHere() : CompletableFuture.completedFuture(first);
            });
  }

  private static MemberHealth ofRead(MemberLink link, Answer<RangeResponse> read) {
    String error = read.forbidden() ? "" : read.reason();
    return new MemberHealth(link.url(), error.isEmpty(), read.tookNs(), error);
  }

  private static MemberHealth withAlarms(MemberHealth health, String alarms) {
    String error = health.healthy() ? alarms : health.error() + "; " + alarms;
    return new MemberHealth(health.endpoint(), false, health.tookNs(), error);
  }

  /** Describes the active alarms; empty if there are none or the user may not list them. */
  private String alarms() throws InterruptedException {
    AlarmRequest all = AlarmRequest.getDefaultInstance();
    try {
      return words(members.first("list the alarms", link -> link.alarm(all)).getAlarmsList());
    } catch (NotPermittedException e) {
      return "";
    } catch (ClusterException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static String words(List<AlarmMember> alarms) {
    return alarms.stream()
        .map(
            alarm ->
                "active alarm "
                    + Operator.kindOf(alarm)
                    + " on member "
                    + Long.toHexString(alarm.getMemberID()))
        .collect(Collectors.joining("; "));
  }
}
