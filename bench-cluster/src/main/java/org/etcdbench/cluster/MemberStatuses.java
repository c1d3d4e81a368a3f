package org.etcdbench.cluster;

import io.etcd.jetcd.api.StatusResponse;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.StatusFields;
import org.etcdbench.core.result.MemberStatus;

/** Converts etcd status responses to {@link MemberStatus}. */
public final class MemberStatuses {
  private MemberStatuses() {}

  /** Converts the outcome of a status request, successful or not. */
  public static MemberStatus of(Endpoint endpoint, Answer<StatusResponse> answer) {
    if (answer instanceof Answer.Given<StatusResponse> given) {
      return answered(endpoint, given.value());
    }
    return silent(endpoint, answer.reason());
  }

  public static MemberStatus answered(Endpoint endpoint, StatusResponse status) {
    long id = status.getHeader().getMemberId();
    StatusFields fields = new StatusFields(status);
    return new MemberStatus(
        endpoint.member(),
        endpoint.uri().toString(),
        Long.toHexString(id),
        status.getVersion(),
        status.getLeader() == id,
        fields.learner(),
        status.getRaftTerm(),
        status.getRaftIndex(),
        fields.raftAppliedIndex(),
        status.getDbSize(),
        fields.dbSizeInUseBytes(),
        fields.errors(),
        status.getHeader().getRevision(),
        fields.quotaBytes().orElse(null));
  }

  /** Returns the status of a member that did not respond. */
  public static MemberStatus silent(Endpoint endpoint, String reason) {
    String url = endpoint.uri().toString();
    return MemberStatus.silent(endpoint.member(), url, reason);
  }
}
