package org.etcdbench.jmh.paired;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.jmh.Asked;
import org.etcdbench.jmh.LoadParam;
import org.etcdbench.jmh.Members;
import org.etcdbench.jmh.Scenarios;

/** The prefilled cluster against which all clients are measured. Not thread-safe. */
final class TestBed implements AutoCloseable {
  /** All clients use one key, because h2load can send only one request body. */
  static final int KEY_SPACE = 1;

  /** Prefilled so that lookups do not hit an almost empty index. */
  private static final int PREFILLED = 10_000;

  private static final Duration SETTLED = Duration.ofMillis(100);

  private final Cluster cluster;
  private final Time time;
  private final List<Long> members;
  private final HandledCalls handled = new HandledCalls();

  /** Wraps a running cluster whose members are descendants of this process. */
  TestBed(Cluster cluster, Time time) throws ClusterException {
    this.cluster = cluster;
    this.time = time;
    this.members =
        ProcessHandle.current()
            .descendants()
            .filter(process -> process.info().command().orElse("").endsWith("/etcd"))
            .map(ProcessHandle::pid)
            .toList();
    if (members.size() != cluster.endpoints().size()) {
      throw new ClusterException(
          "found "
              + members.size()
              + " processes of etcd below this one, for "
              + cluster.endpoints().size()
              + " members");
    }
    Members.prefill(
        cluster,
        new Workload(Scenarios.of(Asked.PUT, LoadParam.C1_1.load(), PREFILLED), ""),
        PREFILLED);
  }

  /** Returns the single-key workload. */
  static Workload workload(Asked asked) {
    return new Workload(Scenarios.of(asked, LoadParam.C1_1.load(), KEY_SPACE), "");
  }

  List<Endpoint> endpoints() {
    return cluster.endpoints();
  }

  Endpoint leader() throws IOException {
    try {
      String name = cluster.control().leadership().leader();
      return cluster.endpoints().stream()
          .filter(endpoint -> endpoint.member().equals(name))
          .findFirst()
          .orElseThrow();
    } catch (ClusterException e) {
      throw new IOException("the cluster has no leader: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the leader's failure count once it is stable, so that requests that one client left in
   * flight do not count against the next.
   */
  long failedCalls() throws IOException, InterruptedException {
    URI leader = leader().uri();
    long before;
    long now = handled.bad(leader);
    do {
      before = now;
      time.sleep(SETTLED);
      now = handled.bad(leader);

    } while (now != before);
    return now;
  }

  /** CPU time of all members so far. */
  long membersCpuNs() throws IOException {
    return ProcessCpu.ofNs(members);
  }

  @Override
  public void close() throws ClusterException {
    cluster.close();
  }
}
