package org.etcdbench.core.cluster;

import io.grpc.ManagedChannel;
import java.util.List;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.driver.GrpcChannels;
import org.etcdbench.core.driver.Tokens;

/** Opens a gRPC channel to each member. */
public final class MemberChannels {
  private MemberChannels() {}

  /**
   * Opens channels that connect on first use.
   *
   * @param tls applies to {@code https} URLs
   */
  public static List<ManagedChannel> open(
      List<Endpoint> endpoints, TlsMaterial tls, Tokens tokens) {
    return endpoints.stream().map(new GrpcChannels(tls, tokens)::open).toList();
  }
}
