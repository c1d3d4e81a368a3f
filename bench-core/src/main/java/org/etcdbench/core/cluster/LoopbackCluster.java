package org.etcdbench.core.cluster;

import java.io.IOException;
import java.util.List;
import java.util.function.LongFunction;
import org.etcdbench.core.driver.Endpoint;

/**
 * A fake cluster for warming up the load generator at full speed without affecting a real one. All
 * members share one in-process server that stores nothing.
 */
public final class LoopbackCluster extends PlaceholderCluster implements Cluster, ControlPlane {
  private final LoopbackServer server;

  private LoopbackCluster(LoopbackServer server, List<String> members) {
    super(members.stream().map(name -> new Endpoint(name, server.uri())).toList());
    this.server = server;
  }

  /**
   * Starts the server.
   *
   * @param members at least one member name; the first is the leader
   * @throws ClusterException if no loopback port can be bound
   */
  public static LoopbackCluster start(List<String> members) throws ClusterException {
    try {
      return new LoopbackCluster(LoopbackServer.start(), members);
    } catch (IOException e) {
      throw new ClusterException(
          "the load generator's warm-up needs a port on the loopback address: " + e.getMessage(),
          e);
    }
  }

  /** Makes every read return the first value. */
  @Override
  public void prefill(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values) {
    server.serve(values.apply(0));
  }

  @Override
  public void close() {
    server.close();
  }
}
