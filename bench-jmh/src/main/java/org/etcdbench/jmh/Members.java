package org.etcdbench.jmh;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.BinaryRequest;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.binary.EtcdNotFoundException;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and prefills real members on loopback. */
public final class Members {
  private static final Logger log = LoggerFactory.getLogger(Members.class);

  private Members() {}

  /**
   * Finds an etcd binary, as {@code etcd-bench} does, and returns a local cluster provider.
   *
   * @param version a full etcd version or a prefix; empty for any
   * @param work the parent directory of the members' data
   */
  public static LocalClusters prepare(String version, Path work)
      throws EtcdNotFoundException, ClusterException, InterruptedException {
    return prepare(version, work, false);
  }

  /** Returns a provider with optional TLS, without client certificates, which h2load lacks. */
  public static LocalClusters prepare(String version, Path work, boolean tls)
      throws EtcdNotFoundException, ClusterException, InterruptedException {
    return LocalClusters.prepare(settings(version, work, tls), Time.SYSTEM);
  }

  /** Returns a provider with the plan's etcd version and CPU limits. */
  public static LocalClusters prepare(Plan plan, Path work)
      throws EtcdNotFoundException, ClusterException, InterruptedException {
    return LocalClusters.prepare(
        settings(plan.etcdVersion(), work, false),
        CpuLimits.prepare(plan.cpuDemand(), Time.SYSTEM),
        Time.SYSTEM);
  }

  private static LocalSettings settings(String version, Path work, boolean tls)
      throws EtcdNotFoundException, InterruptedException {
    Map<String, String> environment = System.getenv();
    EtcdBinary binary =
        EtcdBinaries.of(environment, EtcdBinaries.defaultCacheDir(environment), log::info)
            .resolve(new BinaryRequest(null, version));
    return new LocalSettings(
        binary.path(),
        binary.origin(),
        tls ? List.of("--client-cert-auth=false", "--trusted-ca-file=") : List.of(),
        work.resolve("etcd-bench-jmh"),
        work.resolve("etcd-bench-jmh-failed"),
        tls ? new LocalSecurity(true, false, work.resolve("tls")) : null,
        MemberMachine.SHARED,
        Map.of());
  }

  /** Writes the first {@code count} key-value pairs of a workload. */
  public static void prefill(Cluster cluster, Workload workload, long count)
      throws ClusterException {
    cluster
        .control()
        .prefill(
            count,
            workload.keys()::key,
            number -> {
              byte[] value = new byte[workload.values().lengthBytes()];
              workload.values().write(number, value);
              return value;
            });
  }

  /** Opens connections to the members in turn, and waits until all are ready. */
  public static List<Connection> connect(Driver driver, List<Endpoint> members, int count)
      throws Exception {
    List<Connection> connections =
        IntStream.range(0, count)
            .mapToObj(i -> driver.connect(members.get(i % members.size())))
            .toList();
    for (Connection connection : connections) {
      connection.ready().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
    return connections;
  }
}
