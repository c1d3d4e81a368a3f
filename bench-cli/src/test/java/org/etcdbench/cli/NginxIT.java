package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.time.Time;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends a load through Debian's nginx, which retires each connection after some requests. */
@SystemTest
class NginxIT {
  private static final int PUTS = 3_000;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  /** 1,000 is the default. With fewer requests than clients, a call could be refused twice. */
  @ParameterizedTest
  @ValueSource(ints = {1_000, 60})
  void everyPutIsAppliedOnceThoughConnectionsAreRetired(int requestsPerConnection)
      throws Exception {
    Path program = nginx();
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.any(), directory), Time.SYSTEM);
        Cluster cluster = clusters.open(1, "theirs");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      long before = raw.revision();
      int port = FreePorts.next();
      Process nginx = start(program, requestsPerConnection, port, cluster.endpoints().get(0));
      ScenarioResult puts;
      try {
        Await.until("nginx", () -> listens(nginx, port));
        puts = putThrough(port);
      } finally {
        nginx.destroyForcibly().waitFor();
      }

      assertThat(puts.requests()).isEqualTo(PUTS);
      assertThat(puts.ok().count()).isEqualTo(PUTS);
      assertThat(raw.revision() - before).isEqualTo(PUTS);
      assertThat(connectionsWithPuts()).isGreaterThanOrEqualTo(PUTS / requestsPerConnection);
    }
  }

  /** Debian installs it in a directory that is only on the PATH of root. */
  private static Path nginx() {
    Path packaged = Path.of("/usr/sbin/nginx");
    return Files.isExecutable(packaged) ? packaged : Components.program("nginx");
  }

  private Process start(Path program, int requestsPerConnection, int port, Endpoint member)
      throws IOException {
    // One process, so that it leaves no workers behind. It writes only below its prefix.
    Files.writeString(
        directory.resolve("nginx.conf"),
        String.format(
            Locale.ROOT,
            """
            daemon off;
            master_process off;
            pid nginx.pid;
            error_log stderr;
            events {}
            http {
              log_format calls '$connection $uri';
              access_log calls.log calls;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              keepalive_requests %d;
              server {
                listen 127.0.0.1:%d http2;
                location / { grpc_pass grpc://%s; }
              }
            }
            """,
            requestsPerConnection,
            port,
            member.uri().getAuthority()));
    return new ProcessBuilder(program.toString(), "-p", directory.toString(), "-c", "nginx.conf")
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("nginx.log").toFile())
        .start();
  }

  private boolean listens(Process nginx, int port) throws IOException {
    assertThat(nginx.isAlive()).as("%s", Files.readString(directory.resolve("nginx.log"))).isTrue();
    try (Socket socket = new Socket(InetAddresses.forString("127.0.0.1"), port)) {
      return socket.isConnected();
    } catch (ConnectException notYet) {
      return false;
    }
  }

  /** Keeps the key, whose deletion would add a revision. */
  private ScenarioResult putThrough(int port) {
    Path results = directory.resolve("results");
    CliRun.runBare(
            "benchmark",
            "--endpoints=127.0.0.1:" + port,
            "--stop-if=max>1m",
            "--conns=1",
            "--clients=50",
            "put",
            "--total=" + PUTS,
            "--keep",
            "--out=" + results)
        .measures(results);
    return ResultFiles.load(results.resolve("latest")).scenarios().get(0);
  }

  private long connectionsWithPuts() throws IOException {
    return Files.readAllLines(directory.resolve("calls.log")).stream()
        .filter(line -> line.endsWith("/etcdserverpb.KV/Put"))
        .distinct()
        .count();
  }
}
