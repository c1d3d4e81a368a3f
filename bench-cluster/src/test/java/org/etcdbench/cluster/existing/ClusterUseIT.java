package org.etcdbench.cluster.existing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.StoreSize;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@QuickSystemTest
class ClusterUseIT {
  private static final MemberPages METRICS = MemberPages.atClientUrls(Map.of());

  /** A page that describes another member than expected is ignored. */
  private static final MemberPages NO_METRICS = MemberPages.atClientUrls(Map.of("m1", "1"));

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path workRoot;

  private LocalClusters clusters;
  private Cluster cluster;
  private RawEtcd raw;

  @BeforeEach
  void startAMember() throws Exception {
    clusters =
        LocalClusters.prepare(
            EtcdForTests.settings(EtcdForTests.version("3.5"), workRoot, "--enable-v2=true"),
            Time.SYSTEM);
    cluster = clusters.open(1, "theirs");
    raw = new RawEtcd(cluster.endpoints().get(0));
  }

  @AfterEach
  void stopIt() throws Exception {
    raw.close();
    cluster.close();
    clusters.close();
  }

  private Optional<ClusterUse.Evidence> use(MemberPages pages) throws Exception {
    return ClusterUse.find(cluster.endpoints(), pages, Access.OPEN, Time.SYSTEM);
  }

  private static List<String> keys(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  @Test
  void manyKeysOfOtherProgramsAreNotCounted() throws Exception {
    raw.putAll(keys("/etcd-bench/earlier-k1/", 5), "kept");
    raw.putAll(keys("/registry/", 10_001), "theirs");
    long reads = raw.started("Range");

    assertThat(use(METRICS)).contains(new ClusterUse.OtherKeys(10_001));
    assertThat(raw.started("Range") - reads).as("the count of our own keys").isOne();
  }

  @Test
  void aLargeStoreOfOurOwnKeysIsUnusedOnlyIfMetricsShowThat() throws Exception {
    raw.put("/etcd-bench/earlier-k1/small", "kept");
    assertThat(use(NO_METRICS)).isEmpty();

    keys("/etcd-bench/earlier-k1/", 34).forEach(key -> raw.put(key, "x".repeat(1 << 20)));
    Await.until(
        "the commit of the keys",
        () -> cluster.control().statuses().get(0).dbSizeInUseBytes() > StoreSize.MAX_WALKED_BYTES);
    assertThat(use(METRICS)).isEmpty();
    assertThat(use(NO_METRICS)).containsInstanceOf(ClusterUse.Uncounted.class);

    raw.put("/registry/a", "theirs");
    assertThat(use(METRICS)).contains(new ClusterUse.OtherKeys(1));
  }

  @Test
  void aClusterWithOnlyV2KeysIsInUse() throws Exception {
    assertThat(use(METRICS)).isEmpty();

    URI key = cluster.endpoints().get(0).uri().resolve("/v2/keys/service/leader");
    HttpURLConnection put = (HttpURLConnection) key.toURL().openConnection(Proxy.NO_PROXY);
    put.setRequestMethod("PUT");
    put.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
    put.setDoOutput(true);
    put.getOutputStream().write("value=a".getBytes(UTF_8));
    assertThat(put.getResponseCode()).isEqualTo(HttpURLConnection.HTTP_CREATED);
    put.disconnect();

    assertThat(use(METRICS)).contains(new ClusterUse.V2Data());
  }
}
