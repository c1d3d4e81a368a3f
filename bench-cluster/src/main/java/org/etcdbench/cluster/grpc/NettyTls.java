package org.etcdbench.cluster.grpc;

import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import org.etcdbench.core.access.TlsMaterial;

/** Creates a Netty TLS context for clients of members: the JDK provider, HTTP/2 only. */
public final class NettyTls {
  static final ApplicationProtocolConfig HTTP_2 =
      new ApplicationProtocolConfig(
          ApplicationProtocolConfig.Protocol.ALPN,
          ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
          ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
          ApplicationProtocolNames.HTTP_2);

  private NettyTls() {}

  /** Creates a context whose trust and host name checks come entirely from {@code tls}. */
  public static SslContext of(TlsMaterial tls) {
    return new JdkSslContext(
        tls.sslContext(),
        true,
        Http2SecurityUtil.CIPHERS,
        SupportedCipherSuiteFilter.INSTANCE,
        HTTP_2,
        ClientAuth.NONE,
        TlsMaterial.protocols(),
        false);
  }
}
