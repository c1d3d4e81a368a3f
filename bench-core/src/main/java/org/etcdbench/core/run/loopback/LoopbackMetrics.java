package org.etcdbench.core.run.loopback;

import com.google.common.net.InetAddresses;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * A fake page of metrics for the member of {@link LoopbackMembership}, with each kind of sample.
 * With it, the run that creates the class archive loads the classes that read and judge metrics.
 */
public final class LoopbackMetrics implements AutoCloseable {
  private static final String RESPONSE =
      """
      HTTP/1.0 200 OK

      etcd_server_id{server_id="1"} 1
      etcd_server_is_leader 1
      etcd_server_quota_backend_bytes 2.147483648e+09
      process_resident_memory_bytes 1e+08
      process_cpu_seconds_total N
      etcd_server_proposals_committed_total N
      etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} N
      etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} N
      etcd_disk_wal_fsync_duration_seconds_sum Ne-3
      etcd_disk_wal_fsync_duration_seconds_count N
      grpc_server_handled_total{grpc_code="OK",grpc_method="Status"} N
      """;

  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

  private LoopbackMetrics() throws IOException {}

  /** Starts serving on a free port. */
  public static LoopbackMetrics start() throws IOException {
    LoopbackMetrics metrics = new LoopbackMetrics();
    Thread thread = new Thread(metrics::serve, "loopback-metrics");
    thread.setDaemon(true);
    thread.start();
    return metrics;
  }

  public String url() {
    return "http://"
        + InetAddresses.toUriString(server.getInetAddress())
        + ":"
        + server.getLocalPort()
        + "/metrics";
  }

  private void serve() {
    for (int page = 1; !server.isClosed(); page++) {
      try (Socket client = server.accept()) {
        // closing a socket with an unread request would reset the connection
        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
            .lines()
            .takeWhile(line -> !line.isEmpty())
            .forEach(header -> {});
        client
            .getOutputStream()
            .write(RESPONSE.replace(" N", " " + 10 * page).getBytes(StandardCharsets.UTF_8));
      } catch (IOException | UncheckedIOException e) {
        // the server or the client has closed
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
