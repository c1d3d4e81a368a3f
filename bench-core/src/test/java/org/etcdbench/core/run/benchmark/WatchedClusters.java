package org.etcdbench.core.run.benchmark;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.LateWrites;
import org.etcdbench.cluster.Leadership;
import org.etcdbench.cluster.MemberControl;
import org.etcdbench.cluster.SharedHost;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;

/** Wraps a provider, so that a test can inspect its clusters before they close. */
final class WatchedClusters implements ClusterProvider {
  private final ClusterProvider clusters;
  private final Consumer<Cluster> beforeClose;
  private volatile Cluster last;
  private volatile Consumer<List<MemberStatus>> onStatuses = statuses -> {};
  private int closed;
  private int remaining = Integer.MAX_VALUE;

  WatchedClusters(ClusterProvider clusters, Consumer<Cluster> beforeClose) {
    this.clusters = clusters;
    this.beforeClose = beforeClose;
  }

  /** Refuses to open more than this many clusters. */
  void failAfter(int count) {
    remaining = count;
  }

  /** The cluster that was opened last. */
  Cluster last() {
    return last;
  }

  int closed() {
    return closed;
  }

  /** Registers a callback for every status poll. */
  void onStatuses(Consumer<List<MemberStatus>> action) {
    onStatuses = action;
  }

  @Override
  public String describe() {
    return clusters.describe();
  }

  @Override
  public String etcdOrigin() {
    return clusters.etcdOrigin();
  }

  @Override
  public String dataFileSystem() {
    return clusters.dataFileSystem();
  }

  @Override
  public Cluster open(int members, String name) throws ClusterException, InterruptedException {
    if (remaining-- <= 0) {
      throw new ClusterException("no more clusters");
    }
    Cluster opened = clusters.open(members, name);
    last = opened;
    return new Watched(opened);
  }

  @Override
  public void close() {
    // the test closes the other provider itself
  }

  private final class Watched implements Cluster {
    private final Cluster cluster;

    Watched(Cluster cluster) {
      this.cluster = cluster;
    }

    @Override
    public List<Endpoint> endpoints() {
      return cluster.endpoints();
    }

    @Override
    public Access access() {
      return cluster.access();
    }

    @Override
    public Tokens tokens() {
      return cluster.tokens();
    }

    @Override
    public ControlPlane control() {
      return new WatchedControl(cluster.control(), onStatuses);
    }

    @Override
    public ClusterSnapshot snapshot(boolean compareData) throws InterruptedException {
      return cluster.snapshot(compareData);
    }

    @Override
    public LateWrites lateWrites() {
      return cluster.lateWrites();
    }

    @Override
    public List<String> tidy(boolean hurry) throws ClusterException, InterruptedException {
      return cluster.tidy(hurry);
    }

    @Override
    public String keyPrefix() {
      return cluster.keyPrefix();
    }

    @Override
    public Optional<SharedHost> sharedHost() {
      return cluster.sharedHost();
    }

    @Override
    public Map<String, String> gone() {
      return cluster.gone();
    }

    @Override
    public Map<String, URI> metricsUrls() {
      return cluster.metricsUrls();
    }

    @Override
    public Map<String, Path> logs() {
      return cluster.logs();
    }

    @Override
    public Optional<MemberControl> memberControl() {
      return cluster.memberControl();
    }

    @Override
    public void keepLogs(Path directory) throws IOException {
      cluster.keepLogs(directory);
    }

    @Override
    public void close() throws ClusterException {
      try {
        beforeClose.accept(cluster);
        closed++;
      } finally {
        cluster.close();
      }
    }
  }

  private record WatchedControl(ControlPlane control, Consumer<List<MemberStatus>> onStatuses)
      implements ControlPlane {
    @Override
    public List<MemberStatus> statuses() {
      List<MemberStatus> statuses = control.statuses();
      onStatuses.accept(statuses);
      return statuses;
    }

    @Override
    public Leadership leadership() throws ClusterException {
      return control.leadership();
    }

    @Override
    public void prefill(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
        throws ClusterException {
      control.prefill(count, keys, values);
    }

    @Override
    public void writeHistory(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
        throws ClusterException {
      control.writeHistory(count, keys, values);
    }

    @Override
    public void clear(String prefix) throws ClusterException {
      control.clear(prefix);
    }
  }
}
