package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.existing.ExistingClusters;
import org.etcdbench.cluster.existing.ExistingSettings;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.ExpiredServer;
import org.etcdbench.cluster.grpc.TlsProviders;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.access.OpenSsl;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.access.TlsFiles;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.RequestSamples;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests TLS and authentication against real members, including the error messages. */
@ParameterizedClass(name = "etcd {0}")
@EachEtcdVersion
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTest
class AccessIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final List<DriverKind> DRIVERS = List.of(DriverKind.LEAN, DriverKind.JETCD);
  private static final Duration WAIT_LIMIT = Duration.ofSeconds(20);

  @Parameter String ofEtcd;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path temp;

  private Path directory;
  private EtcdBinary etcd;
  private LocalClusters clusters;
  private LocalClusters strangers;
  private Cluster cluster;
  private RawEtcd raw;

  @BeforeParameterizedClassInvocation
  void openCluster(String version) throws Exception {
    etcd = EtcdForTests.version(version);
    directory = EtcdForTests.workRoot("access-" + version);
    clusters = secured("tls", true, true);
    strangers = secured("strangers", true, false);
    cluster = clusters.open(1, "access");
    raw = new RawEtcd(member(), cluster.access());
    raw.addUser("bench", "of bench", "/etcd-bench/");
    raw.addUser("weak", "of weak", "");
    if (statusNeedsRoot()) {
      raw.grantRoot("bench");
    }
  }

  private boolean statusNeedsRoot() {
    return etcd.version().equals("3.5.30");
  }

  private LocalClusters secured(String name, boolean tls, boolean auth, String... args)
      throws Exception {
    LocalSecurity security = new LocalSecurity(tls, auth, directory.resolve(name));
    return LocalClusters.prepare(
        EtcdForTests.secured(etcd, directory, security, args), Time.SYSTEM);
  }

  @AfterParameterizedClassInvocation
  void closeCluster() throws Exception {
    raw.close();
    cluster.close();
    clusters.close();
    strangers.close();
  }

  private Endpoint member() {
    return cluster.endpoints().get(0);
  }

  private Tls tls() {
    return cluster.access().tls().files();
  }

  private Access as(String user, String password) {
    return new Access(cluster.access().tls(), new Credentials(user, password));
  }

  private static Access over(Tls tls) throws Exception {
    return new Access(TlsFiles.read(tls), null);
  }

  private ExistingClusters existing(Access access) {
    return existing(member(), access);
  }

  private static ExistingClusters existing(Endpoint member, Access access) {
    return new ExistingClusters(
        ExistingSettings.of(List.of(member.uri()), "access"),
        access,
        MemberFacts.NONE,
        Time.SYSTEM);
  }

  @Test
  void connectsWithValidCredentials() throws Exception {
    try (Cluster opened = existing(as("bench", "of bench")).open(1, "r1")) {
      assertThat(opened.control().statuses()).allMatch(MemberStatus::answered);
      for (DriverKind kind : DRIVERS) {
        try (Driver driver = driver(kind, opened);
            Connection connection = DriverContract.ready(driver, member())) {
          if (!statusNeedsRoot()) {
            Answer outside = Answer.to(connection, DriverContract.PUT);
            assertThat(outside.outcome()).isEqualTo(Outcome.REJECTED);
            assertThat(outside.message()).contains("etcdserver: permission denied");
          }
          Request inside = RequestSamples.put(bytes(opened.keyPrefix() + "a"), bytes("value"));
          assertThat(Answer.to(connection, inside).outcome()).isEqualTo(Outcome.OK);
        }
      }
      opened.tidy(/* hurry= */ false);
    }
  }

  private static Driver driver(DriverKind kind, Cluster cluster) {
    return Drivers.open(kind, DriverSamples.settings(TIMEOUT, cluster.access(), cluster.tokens()));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void recordsAClientCertificateOnlyIfItHasOne() {
    try (ExistingClusters with = existing(cluster.access());
        ExistingClusters without = existing(Access.OPEN)) {
      assertThat(with.kind().orElseThrow().clientCertificate()).isTrue();
      assertThat(without.kind().orElseThrow().clientCertificate()).isNull();
    }
  }

  @Test
  void reportsAnUnknownAuthority() throws Exception {
    Path other = directory.resolve("strangers").resolve("ca.crt");
    Access access = over(new Tls(other, tls().cert(), tls().key(), false, null));

    Refusals.assertRefused(
        member(),
        access,
        "issued by CN=etcd-bench local authority",
        "is not signed by a CA in " + other);
  }

  @Test
  void reportsAnAuthorityThatJavaDoesNotTrust() throws Exception {
    Refusals.assertRefused(
        member(), Access.OPEN, "is not signed by a CA that Java trusts", "--cacert");
  }

  @Test
  void listsTheCertificateNames() throws Exception {
    Tls named = new Tls(tls().caCert(), tls().cert(), tls().key(), false, "etcd.example.org");

    Refusals.assertRefused(
        member(),
        over(named),
        "valid for localhost, 127.0.0.1, 0:0:0:0:0:0:0:1, not for etcd.example.org");
  }

  @Test
  void connectsUnderAnotherNameThatTheCertificateHas() throws Exception {
    Tls named = new Tls(tls().caCert(), tls().cert(), tls().key(), false, "localhost");
    Access access = new Access(TlsFiles.read(named), new Credentials("bench", "of bench"));

    try (Cluster opened = existing(access).open(1, "r1")) {
      for (DriverKind kind : DRIVERS) {
        for (DriverSettings settings : TlsProviders.settings(TIMEOUT, access, opened.tokens())) {
          try (Driver driver = Drivers.open(kind, settings);
              Connection connection = driver.connect(member())) {
            connection.ready().toCompletableFuture().get(20, TimeUnit.SECONDS);
          }
        }
      }
    }
  }

  @Test
  void connectsWhenVerificationIsDisabled() throws Exception {
    Tls anybody = new Tls(null, tls().cert(), tls().key(), true, null);
    Access access = new Access(TlsFiles.read(anybody), new Credentials("bench", "of bench"));
    ExistingClusters unchecked = existing(access);

    assertThat(unchecked.describe()).endsWith(", whose certificates were not checked");
    unchecked.open(1, "r1").close();
  }

  @Test
  void reportsAMissingClientCertificate() throws Exception {
    Refusals.assertRefused(
        member(),
        over(new Tls(tls().caCert(), null, null, false, null)),
        "requires a client certificate; specify --cert and --key");
  }

  @Test
  void reportsARejectedClientCertificate() throws Exception {
    Path cert = directory.resolve("strangers").resolve("client.crt");
    Path key = directory.resolve("strangers").resolve("client.key");

    Refusals.assertRefused(
        member(),
        over(new Tls(tls().caCert(), cert, key, false, null)),
        "does not accept the client certificate in " + cert,
        "issued by CN=etcd-bench local authority");
  }

  @Test
  void reportsThatTheMemberRequiresTls() throws Exception {
    Endpoint open = new Endpoint("m1", URI.create("http://127.0.0.1:" + member().uri().getPort()));

    Refusals.assertRefused(open, Access.OPEN, "try an https:// URL");
  }

  @Test
  void reportsThatTheMemberDoesNotUseTls() throws Exception {
    try (LocalClusters plain =
            LocalClusters.prepare(
                EtcdForTests.settings(etcd, directory.resolve("plain")), Time.SYSTEM);
        Cluster open = plain.open(1, "plain")) {
      int port = open.endpoints().get(0).uri().getPort();

      Refusals.assertRefused(
          new Endpoint("m1", URI.create("https://127.0.0.1:" + port)),
          cluster.access(),
          "does not use TLS; try an http:// URL");
    }
  }

  @Test
  void reportsAnExpiredCertificate() throws Exception {
    OpenSsl.expired(temp, "127.0.0.1");
    try (ExpiredServer server = new ExpiredServer(temp)) {
      Refusals.assertRefused(
          server.endpoint(),
          over(new Tls(temp.resolve("ca.crt"), null, null, false, null)),
          "has expired: CN=expired was valid until 2020-01-02T00:00:00Z");
    }
  }

  @Test
  void reportsBadCredentialsWithoutRevealingThePassword() {
    for (Access access : List.of(as("bench", "wrong pass"), as("nobody", "wrong pass"))) {
      String user = access.user().orElseThrow().user();

      assertThatThrownBy(() -> existing(access).open(1, "r1"))
          .isInstanceOf(ClusterException.class)
          .hasMessageStartingWith("cannot authenticate user " + user)
          .hasMessageContaining("user " + user + " does not exist or the password is wrong")
          .hasMessageNotContaining("wrong pass");
    }
  }

  @Test
  void reportsThatAuthenticationIsRequired() throws Exception {
    Access nobody = new Access(cluster.access().tls(), null);

    assertThatThrownBy(() -> existing(nobody).open(1, "r1"))
        .isInstanceOf(ClusterException.class)
        .hasMessageStartingWith(
            "user etcd-bench client (the common name of the client certificate) is not permitted")
        .hasMessageContainingAll(
            "etcdctl user add 'etcd-bench client' --no-password",
            "etcdctl user grant-role 'etcd-bench client' ");
    try (LocalClusters plain = secured("plain", false, true);
        Cluster open = plain.open(1, "plain")) {
      assertThatThrownBy(() -> existing(open.endpoints().get(0), Access.OPEN).open(1, "r1"))
          .isInstanceOf(ClusterException.class)
          .hasMessageContaining("the cluster requires authentication; specify --user");
    }
  }

  @Test
  void logsInWithoutTls() throws Exception {
    try (LocalClusters plain = secured("login", false, true);
        Cluster open = plain.open(1, "login");
        ExistingClusters theirs = existing(open.endpoints().get(0), open.access())) {
      assertThat(theirs.members().names()).containsExactly("m1");
      assertThat(theirs.members().statuses()).allMatch(MemberStatus::answered);
    }
  }

  @Test
  void reportsThatAuthenticationIsDisabled() throws Exception {
    try (Cluster open = strangers.open(1, "nousers")) {
      Access access = new Access(open.access().tls(), new Credentials("bench", "of bench"));

      assertThatThrownBy(() -> existing(open.endpoints().get(0), access).open(1, "r1"))
          .isInstanceOf(ClusterException.class)
          .hasMessageContaining("authentication is not enabled on the cluster; omit --user");
    }
  }

  @Test
  void refusesAUserWithoutPermissionAndHasWrittenNothing() throws Exception {
    long before = raw.revision();

    Throwable refusal = catchThrowable(() -> existing(as("weak", "of weak")).open(1, "r1"));

    if (statusNeedsRoot()) {
      assertThat(refusal).hasMessageEndingWith("etcdctl user grant-role weak root");
    } else {
      assertThat(refusal)
          .isInstanceOf(ClusterException.class)
          .hasMessage(
              "user weak is not permitted to read, write and delete the keys under"
                  + " /etcd-bench/access/; specify another user with --user, or grant readwrite on the prefix /etcd-bench/ as etcd's root user:"
                  + "\n  etcdctl role add etcd-bench"
                  + "\n  etcdctl role grant-permission etcd-bench readwrite --prefix=true /etcd-bench/"
                  + "\n  etcdctl user grant-role weak etcd-bench");
    }
    existing(as("bench", "of bench")).open(1, "r1").close();
    assertThat(raw.revision()).isEqualTo(before);
  }

  @ParameterizedTest
  @EnumSource(
      value = DriverKind.class,
      names = {"LEAN", "JETCD"})
  void reportsRejectedTokensAndContinuesWithANewOne(DriverKind kind) throws Exception {
    try (Driver driver = driver(kind, cluster);
        Connection connection = DriverContract.ready(driver, member())) {
      assertThat(Answer.to(connection, DriverContract.PUT).outcome()).isEqualTo(Outcome.OK);
      raw.setPassword(cluster.access().user().orElseThrow());
      long before = raw.started("Put");

      List<Answer> answers = untilServed(connection);

      Answer first = answers.get(0);
      assertThat(first.outcome()).isEqualTo(Outcome.REJECTED);
      assertThat(first.message()).contains("etcdserver: invalid auth token");
      assertThat(answers).allMatch(answer -> answer.times() == 1);
      assertThat(raw.started("Put")).isEqualTo(before + answers.size());
    }
  }

  private static List<Answer> untilServed(Connection connection) throws Exception {
    long startNs = Time.SYSTEM.nanoTime();
    List<Answer> answers = new ArrayList<>();
    do {
      answers.add(Answer.to(connection, DriverContract.PUT));
      assertThat(sinceNs(startNs)).isLessThan(WAIT_LIMIT);
    } while (answers.get(answers.size() - 1).outcome() != Outcome.OK);
    return answers;
  }

  private static Duration sinceNs(long startNs) {
    return Duration.ofNanos(Time.SYSTEM.nanoTime() - startNs);
  }

  @Test
  void leavesKeysAndPasswordToTheirOwnerAloneAndForgetsThePassword() throws Exception {
    Path files;
    try (LocalClusters more = secured("more", true, true)) {
      files = directory.resolve("more");
      for (String secret : List.of("server.key", "client.key", "root.password")) {
        assertThat(Files.getPosixFilePermissions(files.resolve(secret)))
            .extracting(Enum::name)
            .containsExactlyInAnyOrder("OWNER_READ", "OWNER_WRITE");
      }
      assertThat(more.describe())
          .isEqualTo(
              "local members on loopback, TLS with client certificates, users and passwords");
    }
    assertThat(files.resolve("root.password")).doesNotExist();
    assertThat(files.resolve("ca.crt")).exists();
  }

  @Test
  void controlPlaneReportsEachMembersResponse() throws Exception {
    Access stranger = over(new Tls(tls().caCert(), null, null, false, null));
    try (GrpcControlPlane control =
        new GrpcControlPlane(List.of(member()), stranger, Time.SYSTEM)) {
      assertThat(control.statuses().get(0).errors())
          .singleElement()
          .asString()
          .contains("requires a client certificate");
    }
  }
}
