package org.etcdbench.cluster;

import java.net.URI;
import java.util.Objects;
import org.etcdbench.cluster.grpc.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * A member's endpoint and the member ID expected there.
 *
 * @param id hexadecimal, as etcdctl prints it; null to accept any member
 */
public record MemberAddress(Endpoint endpoint, @Nullable String id) {

  public MemberAddress {
    Objects.requireNonNull(endpoint, "endpoint is null");
  }

  /** Returns an address that accepts any member at this URL. */
  public static MemberAddress of(URI url) {
    return new MemberAddress(Endpoint.of(url), null);
  }

  public URI url() {
    return endpoint.uri();
  }

  /** Whether a response with this member ID is acceptable. */
  boolean accepts(String memberId) {
    return id == null || id.equals(memberId);
  }
}
