package org.etcdbench.jmh;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures each driver's cost per request against one local member: allocation with the {@code gc}
 * profiler, and CPU time with {@link CpuProfiler}. The member dominates the elapsed time.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 10, time = 2)
@Measurement(iterations = 5, time = 2)
@State(Scope.Benchmark)
public class DriverBenchmark {
  private static final int REQUESTS = 2_000;
  private static final int KEY_SPACE = 10_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Param({"LEAN", "JETCD", "LOOPBACK"})
  public DriverKind driver = DriverKind.LOOPBACK;

  @Param({"PUT", "LINEARIZABLE"})
  public Asked asked = Asked.PUT;

  @Param({"C100_100"})
  public LoadParam load = LoadParam.C100_100;

  private @Nullable LocalClusters clusters;
  private @Nullable Cluster cluster;
  private @Nullable Driver opened;
  private List<Connection> connections = List.of();
  private @Nullable Slots slots;

  /** Starts a member, prefills the keys and connects. */
  @Setup
  public void open() throws Exception {
    clusters = Members.prepare("", Path.of(System.getProperty("java.io.tmpdir")));
    Cluster started = clusters.open(1, "jmh");
    cluster = started;
    Workload workload = new Workload(Scenarios.of(asked, load.load(), KEY_SPACE), "");
    Members.prefill(started, workload, KEY_SPACE);
    Driver kind = Harness.driver(driver, TIMEOUT);
    opened = kind;
    connections = Members.connect(kind, started.endpoints(), load.load().conns());
    slots = new Slots(workload, connections, load.load().clients());
  }

  /** Sends a batch of requests, split evenly among the clients. */
  @Benchmark
  @OperationsPerInvocation(REQUESTS)
  public void closedSlots() throws InterruptedException {
    if (slots == null) {
      throw new IllegalStateException("not open");
    }
    slots.send(REQUESTS);
  }

  @TearDown
  public void close() throws ClusterException {
    connections.forEach(Connection::close);
    if (opened != null) {
      opened.close();
    }
    if (cluster != null) {
      cluster.close();
    }
    if (clusters != null) {
      clusters.close();
    }
  }
}
