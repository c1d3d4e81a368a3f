package org.etcdbench.core.driver;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import java.util.List;
import java.util.Properties;
import org.etcdbench.cluster.grpc.Certificates;
import org.etcdbench.cluster.grpc.Http1Server;
import org.etcdbench.core.access.Access;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;

/** Tests driver and control plane error messages for servers without HTTP/2. */
class OtherProtocolTest {

  @Test
  void suggestsAMetricsPortForAnHttp1Response() throws Exception {
    try (Http1Server server = new Http1Server(null)) {
      Refusals.assertRefused(
          server.endpoint("http"),
          Access.OPEN,
          "the server responded with HTTP/1",
          "a metrics URL");
    }
  }

  @Test
  @SystemTest
  void suggestsAProxyForTlsWithoutHttp2() throws Exception {
    Certificates certificates = Certificates.shared();
    Access trusting = new Access(certificates.client(), null);
    for (ApplicationProtocolConfig protocols :
        List.of(ApplicationProtocolConfig.DISABLED, Certificates.protocols("http/1.1"))) {
      try (Http1Server server = new Http1Server(certificates.server(protocols))) {
        Refusals.assertRefused(
            server.endpoint("https"),
            trusting,
            "the server supports TLS but not HTTP/2",
            "a proxy");
      }
    }
  }

  /** Timing decides whether the client receives the TLS alert. */
  @Test
  void suggestsAProxyForAnAbortedHandshake() throws Exception {
    Certificates certificates = Certificates.shared();
    ApplicationProtocolConfig strict =
        new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.FATAL_ALERT,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            "http/1.1");
    try (Http1Server server = new Http1Server(certificates.server(strict))) {
      Refusals.assertRefused(
          server.endpoint("https"), new Access(certificates.client(), null), "proxy", "HTTP/2");
    }
  }

  /** The configured proxy does not exist, so any response proves a direct connection. */
  @Test
  void ignoresJavaProxyProperties() throws Exception {
    try (Http1Server server = new Http1Server(null);
        Proxies proxies = new Proxies()) {
      proxies.set("https.proxyHost", "127.0.0.1");
      proxies.set("https.proxyPort", "1");
      proxies.set("http.nonProxyHosts", "");
      Refusals.assertRefused(
          server.endpoint("http"), Access.OPEN, "the server responded with HTTP/1");
    }
  }

  /** Sets system properties and restores them on close. */
  private static final class Proxies implements AutoCloseable {
    private final Properties before = (Properties) System.getProperties().clone();

    void set(String name, String value) {
      System.setProperty(name, value);
    }

    @Override
    public void close() {
      System.setProperties(before);
    }
  }
}
