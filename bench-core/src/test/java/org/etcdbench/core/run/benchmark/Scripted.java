package org.etcdbench.core.run.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.FakeCluster;

/** Opens fake clusters, and fails to open the one with a given number. */
final class Scripted implements ClusterProvider {
  private final int failsAt;
  private final String fileSystem;
  private final Consumer<FakeCluster> also;
  final List<String> asked = new ArrayList<>();
  final List<FakeCluster> opened = new ArrayList<>();

  Scripted(int failsAt, String fileSystem) {
    this(failsAt, fileSystem, cluster -> {});
  }

  Scripted(int failsAt, String fileSystem, Consumer<FakeCluster> also) {
    this.failsAt = failsAt;
    this.fileSystem = fileSystem;
    this.also = also;
  }

  @Override
  public String describe() {
    return "fakes";
  }

  @Override
  public String etcdOrigin() {
    return "";
  }

  @Override
  public String dataFileSystem() {
    return fileSystem;
  }

  @Override
  public void close() {
    // nothing to release
  }

  @Override
  public Cluster open(int members, String name) throws ClusterException {
    asked.add(members + " " + name);
    if (asked.size() == failsAt) {
      throw new ClusterException("no cluster " + failsAt + " could be had");
    }
    FakeCluster cluster = new FakeCluster(members);
    also.accept(cluster);
    opened.add(cluster);
    return cluster;
  }
}
