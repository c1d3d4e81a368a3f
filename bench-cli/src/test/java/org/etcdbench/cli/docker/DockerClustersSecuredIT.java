package org.etcdbench.cli.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.access.TlsFiles;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests members in containers with TLS and authentication; see also {@link DockerClustersIT}. */
@SystemTest
class DockerClustersSecuredIT {
  private static Engine engine;
  private static String image;

  @TempDir Path directory;

  @BeforeAll
  static void connect() throws Exception {
    engine = EngineForTests.connect();
    image = EngineForTests.etcdImage();
  }

  @AfterAll
  static void leave() {
    if (engine != null) {
      engine.close();
    }
  }

  private ClusterProvider provider() throws Exception {
    Path access = Files.createTempDirectory(directory, "access");
    DockerSettings settings =
        new DockerSettings(
            new EtcdImage(image),
            List.of(),
            directory.resolve("work").toAbsolutePath(),
            directory.resolve("failed"),
            new LocalSecurity(true, true, access),
            VersionPrefix.ANY,
            CpuDemand.of(CpuShare.Rule.SHARED, 1),
            Map.of());
    return DockerClusters.prepare(settings, System.getenv(), Time.SYSTEM, line -> {});
  }

  @Test
  void givesMembersTheirOwnFilesForRootAlone() throws Exception {
    try (ClusterProvider clusters = provider();
        Cluster cluster = clusters.open(1, "files")) {
      assertThat(cluster.endpoints()).allMatch(member -> member.uri().getScheme().equals("https"));
      String id = DockerClustersIT.containers(engine.client(), directory).get(0).substring(1);
      List<String> names = new ArrayList<>();
      try (InputStream raw =
              engine.client().copyArchiveFromContainerCmd(id, "/etcd-bench/tls").exec();
          TarArchiveInputStream tar = new TarArchiveInputStream(raw)) {
        for (TarArchiveEntry e = tar.getNextEntry(); e != null; e = tar.getNextEntry()) {
          if (e.isFile()) {
            names.add(e.getName());
            assertThat(e.getMode() & 0777).as(e.getName()).isEqualTo(0600);
            assertThat(e.getLongUserId()).as(e.getName()).isZero();
          }
        }
      }
      assertThat(names).containsExactlyInAnyOrder("tls/ca.crt", "tls/server.crt", "tls/server.key");
    }
  }

  @Test
  void requiresACertificateAndAPassword() throws Exception {
    try (ClusterProvider clusters = provider();
        Cluster cluster = clusters.open(1, "closed")) {
      Access known = cluster.access();
      try (RawEtcd nameless =
          new RawEtcd(cluster.endpoints().get(0), new Access(known.tls(), null))) {
        // etcd then uses the certificate's common name as the user, which has no permissions
        assertThatThrownBy(nameless::count).hasMessageContaining("permission denied");
      }
      Tls anonymous = new Tls(known.tls().files().caCert(), null, null, false, null);
      try (GrpcControlPlane stranger =
          new GrpcControlPlane(
              cluster.endpoints(), new Access(TlsFiles.read(anonymous), null), Time.SYSTEM)) {
        assertThat(stranger.statuses())
            .singleElement()
            .extracting(status -> String.join("; ", status.errors()))
            .asString()
            .contains("the server requires a client certificate");
      }
      try (RawEtcd user = new RawEtcd(cluster.endpoints().get(0), known)) {
        assertThat(user.count()).isZero();
      }
    }
  }
}
