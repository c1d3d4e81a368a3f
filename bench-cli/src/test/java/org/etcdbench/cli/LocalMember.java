package org.etcdbench.cli;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.GetOption;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.binary.BinaryRequest;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;

/** A single member that acts as an existing cluster, with an independent client. */
final class LocalMember implements AutoCloseable {

  private final LocalClusters clusters;
  private final Cluster cluster;
  private final Client client;

  private LocalMember(LocalClusters clusters, Cluster cluster) {
    this.clusters = clusters;
    this.cluster = cluster;
    this.client = Client.builder().endpoints(url()).build();
  }

  static LocalMember start(Path workDir) throws Exception {
    Path cache = EtcdBinaries.defaultCacheDir(System.getenv());
    EtcdBinary etcd =
        EtcdBinaries.of(System.getenv(), cache, line -> {}).resolve(new BinaryRequest(null, ""));
    LocalClusters clusters =
        LocalClusters.prepare(
            EtcdForTests.plain(
                etcd.path(), etcd.origin(), List.of(), workDir, workDir.resolve("failed")),
            Time.SYSTEM);
    return new LocalMember(clusters, clusters.open(1, "theirs"));
  }

  String url() {
    return cluster.endpoints().get(0).uri().toString();
  }

  void put(String key) throws Exception {
    client
        .getKVClient()
        .put(bytes(key), bytes("theirs"))
        .get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  /** All keys that the member holds. */
  List<String> keys() throws Exception {
    return client
        .getKVClient()
        .get(bytes("\0"), GetOption.builder().withRange(bytes("\0")).withKeysOnly(true).build())
        .get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)
        .getKvs()
        .stream()
        .map(entry -> entry.getKey().toString(StandardCharsets.UTF_8))
        .toList();
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws ClusterException {
    client.close();
    try (clusters) {
      cluster.close();
    }
  }
}
