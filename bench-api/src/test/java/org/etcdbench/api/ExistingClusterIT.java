package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.SlowLink;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link EtcdBench#existing} on a secured member that holds another application's keys. */
class ExistingClusterIT {
  private static final String THEIRS = "/registry/pods/default/a";

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path workRoot;

  private static LocalClusters clusters;
  private static Cluster cluster;
  private static RawEtcd raw;

  @BeforeAll
  static void startTheirMember() throws Exception {
    LocalSecurity security = new LocalSecurity(true, true, workRoot.resolve("tls"));
    clusters =
        LocalClusters.prepare(
            EtcdForTests.secured(
                EtcdForTests.any(), workRoot, security, "--quota-backend-bytes=" + (16 << 20)),
            Time.SYSTEM);
    cluster = clusters.open(1, "theirs");
    raw = new RawEtcd(cluster.endpoints().get(0), cluster.access());
    raw.addUser("bench", "secret", "/etcd-bench/");
    raw.addUser("stranger", "secret", "");
    raw.put(THEIRS, "theirs");
  }

  @AfterAll
  static void stopIt() throws Exception {
    raw.close();
    cluster.close();
    clusters.close();
  }

  private static Bench puts(String user, URI url) {
    Tls files = cluster.access().tls().files();
    Access access =
        Access.mutualTls(files.caCert(), files.cert(), files.key()).withUser(user, "secret");
    return EtcdBench.existing(access, url.toString())
        .measure("put")
        .saturate()
        .runs(1)
        .set("generator-warmup", "0s")
        .set("warmup.iterations", 0)
        .set("measurement.iterations", 1);
  }

  private static Bench puts(String user) {
    return puts(user, cluster.endpoints().get(0).uri()).set("stop-if", "never");
  }

  @Test
  void writesAsTheGivenUserAndDeletesOnlyItsOwnKeys() {
    long before = raw.revision();

    Result result = puts("bench").set("measurement.requests", 100).run();

    assertThat(result.row("put").details().ok().count()).isEqualTo(100);
    assertThat(raw.revision()).isGreaterThan(before + 100);
    assertThat(raw.all()).extracting(pair -> pair.getKey().toStringUtf8()).containsExactly(THEIRS);
  }

  @Test
  void namesAnUnusableCertificateBeforeItConnects() {
    Tls files = cluster.access().tls().files();

    assertThat(Access.serverTls(files.caCert()).tls().authorities())
        .isEqualTo(cluster.access().tls().authorities());
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Access.mutualTls(files.caCert(), files.key(), files.cert()))
        .withMessageContaining("cert " + files.key());
  }

  @Test
  void refusesAUserWithoutPermissionBeforeItWrites() {
    requireRefusal(puts("stranger"), "user stranger is not permitted to read, write and delete");
  }

  @Test
  void refusesALoadThatWouldExceedTheQuotaBeforeItWrites() {
    requireRefusal(
        puts("bench").set("value-size", "100KiB").set("measurement.requests", 1000),
        "quota of 16.0 MiB");
  }

  private static void requireRefusal(Bench bench, String reason) {
    long before = raw.revision();

    assertThatThrownBy(bench::run).isInstanceOf(BenchException.class).hasMessageContaining(reason);

    assertThat(raw.revision()).isEqualTo(before);
  }

  @Test
  @SystemTest
  void sendsNoLoadByDefaultIfOtherClientsAlreadyWait() throws Exception {
    try (SlowLink link = SlowLink.to(cluster.endpoints().get(0).uri())) {
      // the default limit is 100 ms
      link.delayResponses(Duration.ofMillis(110));

      assertThatThrownBy(puts("bench", link.url()).time(Duration.ofSeconds(20)).runs(2)::run)
          .isInstanceOf(BenchException.class)
          .hasMessageContainingAll("stopped before run 1 of 2", "stop-if p99>100ms");
    }
    assertThat(raw.count()).isEqualTo(1);
  }
}
