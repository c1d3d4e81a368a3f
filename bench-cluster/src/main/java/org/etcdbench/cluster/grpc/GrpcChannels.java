package org.etcdbench.cluster.grpc;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.util.NativeLibraries;

/** Opens grpc-java channels, each pinned to one member. */
public final class GrpcChannels {
  static {
    NativeLibraries.prepare();
  }

  private final TlsMaterial tls;
  private final TlsOnDemand context;
  private final TokenHeader header;

  /** Uses {@code tls} for {@code https} URLs, and adds a token from {@code tokens} to each call. */
  public GrpcChannels(TlsMaterial tls, Tokens tokens) {
    this(tls, TlsProvider.JDK, tokens);
  }

  /** For the calls that a driver makes through grpc-java. */
  public GrpcChannels(DriverSettings settings) {
    this(settings.access().tls(), settings.tlsProvider(), settings.tokens());
  }

  private GrpcChannels(TlsMaterial tls, TlsProvider provider, Tokens tokens) {
    this.tls = tls;
    this.context = new TlsOnDemand(tls, provider);
    this.header = new TokenHeader(tokens);
  }

  /** Opens a channel that connects on first use. */
  public ManagedChannel open(Endpoint endpoint) {
    return builder(endpoint).build();
  }

  public NettyChannelBuilder builder(Endpoint endpoint) {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(endpoint.uri().getHost(), endpoint.uri().getPort())
            .directExecutor()
            // Bypass proxies, as the load does.
            .proxyDetector(address -> null)
            .intercept(header);
    if (!endpoint.secured()) {
      return builder.usePlaintext();
    }
    tls.serverName().ifPresent(builder::overrideAuthority);
    return builder.sslContext(context.context());
  }
}
