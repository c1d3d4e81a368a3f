package org.etcdbench.core.load.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the requests that imitate an API server with those of a real one. */
@SystemTest
class RequestShapesIT {
  private static final String TOKEN = "test-token";

  @TempDir private Path directory;

  @Test
  void transactionsAndWatchesAreThoseOfARealApiServer() throws Exception {
    try (LocalClusters clusters = EtcdForTests.clusters("shapes");
        Cluster cluster = clusters.open(1, "shapes");
        RecordingProxy real = new RecordingProxy(cluster.endpoints().get(0));
        RecordingProxy imitated = new RecordingProxy(cluster.endpoints().get(0))) {
      useRealServer(real.endpoint());
      imitate(imitated.endpoint());

      assertThat(transactions(imitated)).hasSize(5).isSubsetOf(transactions(real));
      assertThat(watches(imitated)).hasSize(ApiServers.CACHED_RESOURCES);
      assertThat(watches(real).stream().map(WatchCreateRequest::getKey).distinct().count())
          .isCloseTo(ApiServers.CACHED_RESOURCES, within(3L));
      assertThat(watches(imitated).stream().map(RequestShapesIT::shape).distinct())
          .isSubsetOf(watches(real).stream().map(RequestShapesIT::shape).toList());
    }
  }

  private static void imitate(Endpoint member) {
    byte[] key = "/imitated/key".getBytes(StandardCharsets.UTF_8);
    try (Driver driver =
            Drivers.open(DriverKind.LEAN, DriverSamples.settings(Duration.ofSeconds(30)));
        ApiServer server =
            new ApiServer(
                1, driver.storage(member), driver.connect(member), List.of(), "/imitated/", false);
        StorageClient client = driver.storage(member)) {
      long lease = client.grant(EventLeases.TTL).join();
      long revision = client.create(key, key, 0).join().revision();
      revision = client.update(key, key, revision, 0).join().revision();
      revision = client.update(key, key, revision, lease).join().revision();
      client.delete(key, revision).join();
      client.create(key, key, lease).join();
      // A barrier: this request follows the watch requests on the same connection.
      server.compact(revision).join();
    }
  }

  /** Starts kube-apiserver, then creates, updates and deletes an object. */
  private void useRealServer(Endpoint etcd) throws Exception {
    Path program = Components.program("kube-apiserver");
    Path key = directory.resolve("account.key");
    run(Components.program("openssl").toString(), "genrsa", "-out", key.toString(), "2048");
    Path tokens =
        Files.writeString(directory.resolve("tokens.csv"), TOKEN + ",admin,admin,system:masters\n");
    int port = FreePorts.next();
    Process server =
        new ProcessBuilder(
                program.toString(),
                "--etcd-servers=" + etcd.uri(),
                "--bind-address=127.0.0.1",
                "--secure-port=" + port,
                "--advertise-address=192.0.2.1",
                "--service-cluster-ip-range=198.19.0.0/24",
                "--cert-dir=" + directory,
                "--token-auth-file=" + tokens,
                "--service-account-issuer=https://api",
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("server.log").toFile())
            .start();
    try {
      String api = "https://127.0.0.1:" + port;
      String maps = api + "/api/v1/namespaces/kube-system/configmaps";
      // waits for the server to start
      curl(api + "/readyz", "--retry", "150", "--retry-delay", "1", "--retry-all-errors");
      curl(maps, "--json", "{\"metadata\":{\"name\":\"a\"}}");
      curl(
          maps + "/a",
          "-X",
          "PUT",
          "--json",
          "{\"metadata\":{\"name\":\"a\"},\"data\":{\"b\":\"c\"}}");
      curl(maps + "/a", "-X", "DELETE");
      String events = api + "/api/v1/namespaces/kube-system/events";
      String event =
          "{\"metadata\":{\"name\":\"e\"},\"involvedObject\":{\"namespace\":\"kube-system\"},\"count\":";
      curl(events, "--json", event + "1}");
      curl(events + "/e", "-X", "PUT", "--json", event + "2}");
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  private void curl(String url, String... options) throws Exception {
    run(
        Stream.concat(
                Stream.of(
                    Components.program("curl").toString(),
                    "-sSfk",
                    "--noproxy",
                    "*",
                    "-H",
                    "Authorization: Bearer " + TOKEN,
                    url),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private static void run(String... command) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  private static Set<String> transactions(RecordingProxy proxy) {
    return proxy.requests(KVGrpc.getTxnMethod()).stream()
        .map(RequestShapesIT::shape)
        .collect(Collectors.toSet());
  }

  private static List<WatchCreateRequest> watches(RecordingProxy proxy) {
    return proxy.requests(WatchGrpc.getWatchMethod()).stream()
        .filter(WatchRequest::hasCreateRequest)
        .map(WatchRequest::getCreateRequest)
        .toList();
  }

  private static String shape(WatchCreateRequest watch) {
    return watch.toBuilder().clearKey().clearRangeEnd().clearStartRevision().toString();
  }

  /** Describes a transaction's structure, ignoring keys, values and revisions. */
  private static String shape(TxnRequest txn) {
    Compare compare = txn.getCompare(0);
    return List.of(
            txn.getCompareCount(),
            compare.getTarget(),
            compare.getResult(),
            compare.getModRevision() > 0,
            txn.getSuccessList().stream().map(RequestShapesIT::shape).toList(),
            txn.getFailureList().stream().map(RequestShapesIT::shape).toList())
        .toString();
  }

  private static String shape(RequestOp operation) {
    return operation.getRequestCase()
        + (operation.getRequestPut().getLease() == 0 ? "" : " with a lease");
  }
}
