package org.etcdbench.cluster;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;

/** A cluster with endpoints but no etcd members. The first endpoint is the leader. */
public abstract class PlaceholderCluster implements Cluster, ControlPlane {
  private final List<Endpoint> endpoints;

  public PlaceholderCluster(List<Endpoint> endpoints) {
    this.endpoints = endpoints;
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
    // there are no logs
  }

  @Override
  public List<MemberStatus> statuses() {
    return List.of();
  }

  @Override
  public Leadership leadership() {
    return new Leadership(endpoints.get(0).member(), 1);
  }
}
