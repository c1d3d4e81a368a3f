package org.etcdbench.core.cluster;

import io.etcd.jetcd.api.StatusResponse;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.result.MemberStatus;
import org.jspecify.annotations.Nullable;

/** Converts etcd status responses to {@link MemberStatus}. */
public final class MemberStatuses {
  /** Number of the field {@code dbSizeQuota}. */
  private static final int DB_SIZE_QUOTA = 12;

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
    return new MemberStatus(
        endpoint.member(),
        endpoint.uri().toString(),
        Long.toHexString(id),
        status.getVersion(),
        status.getLeader() == id,
        status.getIsLearner(),
        status.getRaftTerm(),
        status.getRaftIndex(),
        status.getRaftAppliedIndex(),
        status.getDbSize(),
        status.getDbSizeInUse(),
        status.getErrorsList(),
        status.getHeader().getRevision(),
        quotaBytes(status));
  }

  /** etcd 3.6 and later report the quota in a field that jetcd does not define yet. */
  private static @Nullable Long quotaBytes(StatusResponse status) {
    return status.getUnknownFields().getField(DB_SIZE_QUOTA).getVarintList().stream()
        .filter(quota -> quota > 0)
        .findFirst()
        .orElse(null);
  }

  /** Returns the status of a member that did not respond. */
  public static MemberStatus silent(Endpoint endpoint, String reason) {
    String url = endpoint.uri().toString();
    return MemberStatus.silent(endpoint.member(), url, reason);
  }
}
