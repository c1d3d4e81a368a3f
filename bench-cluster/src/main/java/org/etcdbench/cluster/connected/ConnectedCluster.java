package org.etcdbench.cluster.connected;

import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.ClusterSnapshot;

/** Base class for clusters with a gRPC control plane. Thread-safe. */
public abstract class ConnectedCluster implements Cluster {
  private final List<Endpoint> endpoints;
  private final Access access;
  private final GrpcControlPlane control;
  private final Snapshots snapshots;

  /**
   * Takes ownership of the control plane.
   *
   * @param endpoints the reachable members, in a fixed order
   */
  protected ConnectedCluster(
      List<Endpoint> endpoints, Access access, GrpcControlPlane control, Snapshots snapshots) {
    this.endpoints = List.copyOf(endpoints);
    this.access = access;
    this.control = control;
    this.snapshots = snapshots;
  }

  @Override
  public final List<Endpoint> endpoints() {
    return endpoints;
  }

  @Override
  public final Access access() {
    return access;
  }

  @Override
  public final Tokens tokens() {
    return control.tokens();
  }

  @Override
  public final GrpcControlPlane control() {
    return control;
  }

  @Override
  public final ClusterSnapshot snapshot(boolean compareData) throws InterruptedException {
    return snapshots.take(compareData);
  }

  /** Closes the control plane. */
  @Override
  public void close() throws ClusterException {
    control.close();
  }
}
