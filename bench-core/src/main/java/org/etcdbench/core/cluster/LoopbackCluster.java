package org.etcdbench.core.cluster;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.driver.Tokens;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;

/**
 * A fake cluster for warming up the load generator at full speed without affecting a real one. All
 * members share one in-process server that stores nothing.
 */
public final class LoopbackCluster implements Cluster, ControlPlane {
  private final LoopbackServer server;
  private final List<Endpoint> endpoints;

  private LoopbackCluster(LoopbackServer server, List<String> members) {
    this.server = server;
    this.endpoints = members.stream().map(name -> new Endpoint(name, server.uri())).toList();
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

  @Override
  public List<Endpoint> endpoints() {
    return endpoints;
  }

  @Override
  public Access access() {
    return Access.OPEN;
  }

  @Override
  public Tokens tokens() {
    return Tokens.NONE;
  }

  @Override
  public ControlPlane control() {
    return this;
  }

  @Override
  public ClusterSnapshot snapshot(boolean compareData) {
    return ClusterSnapshot.NONE;
  }

  @Override
  public String keyPrefix() {
    return "";
  }

  @Override
  public Optional<SharedHost> sharedHost() {
    return Optional.empty();
  }

  @Override
  public Map<String, String> gone() {
    return Map.of();
  }

  @Override
  public Map<String, URI> metricsUrls() {
    return Map.of();
  }

  @Override
  public void keepLogs(Path directory) {
    // the fake server has no logs
  }

  @Override
  public List<MemberStatus> statuses() {
    return List.of();
  }

  @Override
  public Leadership leadership() {
    return new Leadership(endpoints.get(0).member(), 1);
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
