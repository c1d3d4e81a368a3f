package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.TlsProviders;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.metrics.PageClient;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.OpenSsl;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.access.TlsFiles;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every client connects with the certificate files that a real member accepts. */
@QuickSystemTest
class ClientCertificatesIT {
  private static final String CA = "basicConstraints=critical,CA:TRUE";
  private static final String CLIENT = "extendedKeyUsage=clientAuth";

  @TempDir(factory = EtcdForTests.TempDirs.class)
  static Path dir;

  private static LocalClusters clusters;
  private static Cluster cluster;

  @BeforeAll
  static void open() throws Exception {
    OpenSsl.selfSigned(dir, "root", "-newkey", "ed25519");
    OpenSsl.selfSigned(dir, "unrelated", "-newkey", "ed25519");
    OpenSsl.issue(dir, "upper", "root", CA);
    OpenSsl.issue(dir, "lower", "upper", CA);
    OpenSsl.issue(dir, "deep", "lower", CLIENT);
    OpenSsl.issue(dir, "user", "root", CLIENT);
    OpenSsl.issue(dir, "any", "root", "extendedKeyUsage=anyExtendedKeyUsage");
    OpenSsl.issue(dir, "web", "root", "extendedKeyUsage=serverAuth");
    OpenSsl.issue(dir, "pinned", "unrelated", CLIENT);
    LocalSecurity security = new LocalSecurity(true, false, dir.resolve("member"));
    clusters =
        LocalClusters.prepare(
            EtcdForTests.secured(EtcdForTests.any(), dir.resolve("work"), security), Time.SYSTEM);
    Files.writeString(
        security.directory().resolve("ca.crt"), pem("root pinned"), StandardOpenOption.APPEND);
    cluster = clusters.open(1, "certificates");
  }

  @AfterAll
  static void close() throws Exception {
    cluster.close();
    clusters.close();
  }

  private static String pem(String names) throws Exception {
    StringBuilder text = new StringBuilder();
    for (String name : names.split(" ", -1)) {
      text.append(Files.readString(dir.resolve(name + ".crt")));
    }
    return text.toString();
  }

  private static Access access(String key, String certificates) throws Exception {
    Path file = Files.writeString(dir.resolve("client.pem"), pem(certificates));
    Path authority = cluster.access().tls().files().caCert();
    return new Access(
        TlsFiles.read(new Tls(authority, file, dir.resolve(key + ".key"), false, null)), null);
  }

  private static Endpoint member() {
    return cluster.endpoints().get(0);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "repeated, user, user user",
    "unrelated, user, user unrelated root",
    "intermediates reversed, deep, deep upper lower",
    "own certificate last, deep, root upper lower deep",
    "trusted without its issuer, pinned, pinned",
    "for any usage, any, any"
  })
  void connectsWithEveryClient(String kindOfFile, String key, String certificates)
      throws Exception {
    Access access = access(key, certificates);

    for (DriverKind kind : List.of(DriverKind.LEAN, DriverKind.JETCD)) {
      for (DriverSettings settings : TlsProviders.settings(Await.LIMIT, access, Tokens.NONE)) {
        try (Driver driver = Drivers.open(kind, settings);
            Connection connection = DriverContract.ready(driver, member())) {
          assertThat(Answer.to(connection, DriverContract.PUT).outcome())
              .as("%s, %s, %s", kindOfFile, kind, settings.tlsProvider())
              .isEqualTo(Outcome.OK);
        }
      }
    }
    try (GrpcControlPlane control = new GrpcControlPlane(List.of(member()), access, Time.SYSTEM)) {
      assertThat(control.statuses()).singleElement().matches(MemberStatus::answered);
    }
    try (Client library = JetcdClients.builder(List.of(member().uri()), access).build()) {
      assertThat(library.getKVClient().get(ByteSequence.from(new byte[] {1})))
          .succeedsWithin(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
    PageClient pages = new PageClient(Time.SYSTEM, Await.LIMIT, access.tls().sslContext());
    assertThat(pages.fetch(member().uri().resolve("/metrics")).get().text())
        .contains("etcd_server_id");
  }

  @Test
  void namesTheMissingUsageOfACertificateForServers() throws Exception {
    Refusals.assertRefused(member(), access("web", "web"), "client.pem", "clientAuth");
  }

  @Test
  void namesTheIssuerIfAnIntermediateIsMissing() throws Exception {
    Refusals.assertRefused(member(), access("deep", "deep upper"), "client.pem", "CN=lower");
  }
}
