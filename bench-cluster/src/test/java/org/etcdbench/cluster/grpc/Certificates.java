package org.etcdbench.cluster.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.testing.ChildOutput;

/** A certificate of a server on this machine, made by the JDK's keytool. */
public final class Certificates {
  private static final String PASSWORD = "for-a-test-only";

  private static Certificates shared;

  private final KeyStore store;

  /** Creates the certificate once, on first use, because keytool takes a second. */
  public static synchronized Certificates shared() throws Exception {
    if (shared == null) {
      Path dir = Files.createTempDirectory("certificates");
      try {
        shared = new Certificates(dir);
      } finally {
        MoreFiles.deleteRecursively(dir);
      }
    }
    return shared;
  }

  private Certificates(Path dir) throws Exception {
    Path file = dir.resolve("server.p12");
    ProcessBuilder keytool =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-J-XX:TieredStopAtLevel=1",
            "-genkeypair",
            "-alias",
            "server",
            "-keyalg",
            "EC",
            "-dname",
            "CN=test",
            "-ext",
            "san=ip:127.0.0.1",
            "-validity",
            "2",
            "-storetype",
            "PKCS12",
            "-keystore",
            file.toString(),
            "-storepass",
            PASSWORD);
    assertThat(ChildOutput.run(keytool)).isZero();
    store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, PASSWORD.toCharArray());
    }
  }

  /** A server context that presents the certificate. */
  public SslContext server(ApplicationProtocolConfig protocols) throws Exception {
    return SslContextBuilder.forServer(keys())
        .sslProvider(SslProvider.JDK)
        .applicationProtocolConfig(protocols)
        .build();
  }

  /** A context that presents the certificate, for the JDK's own servers. */
  public SSLContext jdkServer() throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys().getKeyManagers(), null, null);
    return context;
  }

  private KeyManagerFactory keys() throws Exception {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    return keys;
  }

  /** Client TLS material that trusts the certificate. */
  public TlsMaterial client() throws Exception {
    X509Certificate own = (X509Certificate) store.getCertificate("server");
    return new TlsMaterial(Tls.DEFAULT, List.of(own), List.of(), null);
  }

  /** An ALPN configuration with a single protocol. */
  public static ApplicationProtocolConfig protocols(String name) {
    return new ApplicationProtocolConfig(
        ApplicationProtocolConfig.Protocol.ALPN,
        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
        name);
  }
}
