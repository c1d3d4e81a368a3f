package org.etcdbench.cluster;

import io.etcd.jetcd.api.StatusResponse;
import java.time.Duration;
import java.util.List;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;

/** Reads one member's status repeatedly, over one connection and with a token from elsewhere. */
public final class StatusPoller implements AutoCloseable {

  /** The first request gets longer, because it includes the handshake. */
  private static final Duration LIMIT = Duration.ofSeconds(2);

  private final MemberLinks links;

  /** Returns without connecting. */
  public StatusPoller(Endpoint member, Access access, Tokens tokens, Time time) {
    this.links = MemberLinks.open(List.of(new MemberAddress(member, null)), access, tokens, time);
  }

  /**
   * One reading.
   *
   * @param refused whether the member responded with an error, for example to a missing token
   */
  public record Poll(MemberStatus status, boolean refused) {}

  public Poll poll() throws InterruptedException {
    MemberLink link = links.links().get(0);
    Answer<StatusResponse> answer =
        MemberLinks.await(link.statusWithin(link.answered() ? LIMIT : MemberLink.ASKED));
    return new Poll(
        MemberStatuses.of(link.endpoint(), answer),
        answer instanceof Answer.Refused<StatusResponse> refused && !refused.silent());
  }

  @Override
  public void close() {
    links.close();
  }
}
