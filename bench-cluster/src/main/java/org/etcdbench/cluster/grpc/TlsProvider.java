package org.etcdbench.cluster.grpc;

import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLException;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.util.NativeLibraries;

/**
 * The implementations of TLS that a driver can use. Both verify certificates with the same code.
 */
public enum TlsProvider {
  /** Java's own. Its ciphers are slow until the optimizing compiler has compiled them. */
  JDK,
  /** Netty's native library, which is bundled for Linux on x86-64 and arm64. */
  BORINGSSL;

  static {
    NativeLibraries.prepare();
  }

  /**
   * Creates a client context for HTTP/2.
   *
   * @throws IllegalStateException if the provider cannot be initialized
   */
  public SslContext context(TlsMaterial tls) {
    return this == JDK ? NettyTls.of(tls) : nativeContext(tls);
  }

  private static SslContext nativeContext(TlsMaterial tls) {
    try {
      SslContextBuilder builder =
          SslContextBuilder.forClient()
              .sslProvider(SslProvider.OPENSSL)
              .trustManager(tls.trustManager())
              // the trust manager checks the host name
              .endpointIdentificationAlgorithm(null)
              .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
              .protocols(TlsMaterial.protocols())
              .applicationProtocolConfig(NettyTls.HTTP_2);
      tls.keyManager().ifPresent(builder::keyManager);
      return builder.build();
    } catch (GeneralSecurityException | SSLException | LinkageError e) {
      throw new IllegalStateException("BoringSSL cannot be initialized: " + e.getMessage(), e);
    }
  }
}
