package org.etcdbench.core.driver;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import org.etcdbench.core.access.TlsMaterial;

/** Opens channels of grpc-java, each to one member and no other. */
public final class GrpcChannels {
  private final TlsMaterial tls;
  private final TlsOnDemand context;
  private final TokenHeader header;

  /**
   * For members that let us in like this.
   *
   * @param tls how connections to {@code https} URLs are secured
   * @param tokens what each request carries
   */
  public GrpcChannels(TlsMaterial tls, Tokens tokens) {
    this.tls = tls;
    this.context = new TlsOnDemand(tls);
    this.header = new TokenHeader(tokens);
  }

  /** A channel that connects when it is used first. */
  public ManagedChannel open(Endpoint endpoint) {
    return builder(endpoint).build();
  }

  NettyChannelBuilder builder(Endpoint endpoint) {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(endpoint.uri().getHost(), endpoint.uri().getPort())
            .directExecutor()
            // members are reached directly, as by the load
            .proxyDetector(address -> null)
            .intercept(header);
    if (!endpoint.secured()) {
      return builder.usePlaintext();
    }
    tls.serverName().ifPresent(builder::overrideAuthority);
    return builder.sslContext(context.context());
  }
}
