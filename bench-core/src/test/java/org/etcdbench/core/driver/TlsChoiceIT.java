package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.cluster.grpc.TlsProviders;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.OpenSsl;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.access.TlsFiles;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chosen provider connects with every type of key, and accepts no other certificates. */
@QuickSystemTest
@ParameterizedClass(name = "{0}")
@ValueSource(strings = {"TLS1.2", "TLS1.3"})
class TlsChoiceIT {
  private static final Map<String, String> KEYS =
      Map.of(
          "rsa",
          "rsa:2048",
          "p256",
          "ec -pkeyopt ec_paramgen_curve:P-256",
          "p384",
          "ec -pkeyopt ec_paramgen_curve:P-384",
          "p521",
          "ec -pkeyopt ec_paramgen_curve:P-521",
          "ed25519",
          "ed25519");

  @TempDir(factory = EtcdForTests.TempDirs.class)
  static Path dir;

  private static Path memberFiles;
  private static LocalClusters clusters;
  private static Cluster cluster;

  @Parameter String protocol;

  @BeforeAll
  static void generateKeys() throws Exception {
    assumeTrue(TlsProviders.FASTEST == TlsProvider.BORINGSSL);
    for (Map.Entry<String, String> key : KEYS.entrySet()) {
      OpenSsl.selfSigned(
          dir,
          key.getKey(),
          ("-addext subjectAltName=IP:127.0.0.1 -newkey " + key.getValue()).split(" ", -1));
    }
    OpenSsl.selfSigned(dir, "unknown", "-newkey", "rsa:2048");
  }

  @BeforeParameterizedClassInvocation
  static void open(String protocol) throws Exception {
    memberFiles = dir.resolve(protocol);
    clusters =
        LocalClusters.prepare(
            EtcdForTests.secured(
                EtcdForTests.any(),
                dir.resolve("work"),
                new LocalSecurity(true, false, memberFiles),
                "--tls-max-version=" + protocol),
            Time.SYSTEM);
    for (String name : KEYS.keySet()) {
      Files.write(
          memberFiles.resolve("ca.crt"),
          Files.readAllBytes(dir.resolve(name + ".crt")),
          StandardOpenOption.APPEND);
    }
    cluster = clusters.open(1, "keys");
  }

  @AfterParameterizedClassInvocation
  static void close() throws Exception {
    cluster.close();
    clusters.close();
  }

  /** etcd reads these files at every handshake. */
  private static Endpoint memberWith(String key) throws Exception {
    for (String suffix : List.of(".crt", ".key")) {
      Files.write(
          memberFiles.resolve("server" + suffix), Files.readAllBytes(dir.resolve(key + suffix)));
    }
    return cluster.endpoints().get(0);
  }

  private static Access access(String trusted, String client, String serverName) throws Exception {
    return new Access(
        TlsFiles.read(
            new Tls(
                dir.resolve(trusted + ".crt"),
                dir.resolve(client + ".crt"),
                dir.resolve(client + ".key"),
                false,
                serverName)),
        null);
  }

  @ParameterizedTest(name = "member {0}, client {1}")
  @CsvSource({
    "rsa, rsa, BORINGSSL",
    "p256, p384, BORINGSSL",
    "p384, p256, BORINGSSL",
    "rsa, p521, BORINGSSL",
    "rsa, ed25519, JDK",
    "p521, rsa, JDK",
    "ed25519, rsa, JDK"
  })
  void fallsBackOnlyForAKeyThatBoringSslCannotUse(
      String server, String client, TlsProvider withTls13) throws Exception {
    // only TLS 1.3 ties a signature scheme to its curve
    TlsProvider expected =
        server.equals("p521") && protocol.equals("TLS1.2") ? TlsProvider.BORINGSSL : withTls13;
    Endpoint member = memberWith(server);
    Access access = access(server, client, null);

    TlsChoice choice = TlsChoice.ofExisting(access.tls(), List.of(member));

    assertThat(choice.provider()).isEqualTo(expected);
    assertThat(choice.whyNotNative().isPresent()).isEqualTo(expected == TlsProvider.JDK);
    DriverSettings settings =
        new DriverSettings(Await.LIMIT, access, Tokens.NONE, "key", choice.provider());
    for (DriverKind kind : List.of(DriverKind.LEAN, DriverKind.JETCD)) {
      try (Driver driver = Drivers.open(kind, settings);
          Connection connection = DriverContract.ready(driver, member)) {
        assertThat(Answer.to(connection, DriverContract.PUT).outcome()).isEqualTo(Outcome.OK);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "unknown, rsa, , is not signed by a CA",
    "rsa, rsa, etcd.example.org, not for etcd.example.org",
    "rsa, unknown, , does not accept the client certificate"
  })
  void doesNotFallBackAfterARejectedCertificate(
      String trusted, String client, String serverName, String reason) throws Exception {
    Endpoint member = memberWith("rsa");
    Access access = access(trusted, client, serverName);

    assertThat(TlsChoice.ofExisting(access.tls(), List.of(member)).provider())
        .isEqualTo(TlsProvider.BORINGSSL);
    Refusals.assertRefused(member, access, reason);
  }
}
