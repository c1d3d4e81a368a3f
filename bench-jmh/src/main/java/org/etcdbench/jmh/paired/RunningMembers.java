package org.etcdbench.jmh.paired;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.SharedHost;
import org.etcdbench.cluster.connected.ConnectedCluster;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.time.Time;

/** Members that the parent process manages, used only by this benchmark. */
record RunningMembers(List<Endpoint> endpoints) implements ClusterProvider {
  /** Skips certificate verification, as h2load does. */
  static final Access UNVERIFIED =
      new Access(
          new TlsMaterial(new Tls(null, null, null, true, null), List.of(), List.of(), null), null);

  @Override
  public String describe() {
    return "members of another process on loopback";
  }

  @Override
  public String etcdOrigin() {
    return "";
  }

  @Override
  public String dataFileSystem() {
    return "";
  }

  @Override
  public Cluster open(int members, String name) {
    return new Running(endpoints);
  }

  @Override
  public void close() {
    // nothing was started
  }

  private static final class Running extends ConnectedCluster {
    Running(List<Endpoint> endpoints) {
      super(
          endpoints,
          UNVERIFIED,
          new GrpcControlPlane(endpoints, UNVERIFIED, Time.SYSTEM),
          // skip data hashes, which would delay the next measurement
          new Snapshots(endpoints, UNVERIFIED, Time.SYSTEM, MemberFacts.NONE, 0));
    }

    @Override
    public String keyPrefix() {
      return "";
    }

    @Override
    public Optional<SharedHost> sharedHost() {
      return Optional.of(
          SharedHost.ofAll(endpoints(), "all members and the generator run on the same machine"));
    }

    @Override
    public Map<String, String> gone() {
      return Map.of();
    }

    @Override
    public void keepLogs(Path directory) {
      // the parent process has the logs
    }
  }
}
