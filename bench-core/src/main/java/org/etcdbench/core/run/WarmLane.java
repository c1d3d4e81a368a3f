package org.etcdbench.core.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadLoop;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;

/**
 * One operation's load to warm the generator up with, which can be run piece by piece: its
 * connections stay. Writes as any load does, so what ends a load ends it.
 *
 * @param driver of these connections alone, closed with them
 */
record WarmLane(
    Time time,
    Scenario scenario,
    Workload workload,
    Driver driver,
    Connections connections,
    Limits limits)
    implements AutoCloseable {
  /** Clients that keep the generator busy, however few the plan measures. */
  static final int LEAST_CLIENTS = 64;

  private static final Duration OPEN_LOOP = Duration.ofSeconds(1);

  /** Writes the keys that a scenario needs, and connects as it says. */
  static WarmLane open(
      Time time,
      Cluster cluster,
      Prefill prefill,
      Scenario scenario,
      Duration iterationLimit,
      Supplier<Optional<String>> clusterStop)
      throws ClusterException, InterruptedException {
    Workload workload = prefill.workload(scenario);
    String leader = Elections.await(cluster.control(), time, () -> false).leader();
    List<Endpoint> pinned =
        Pinning.assign(scenario.target(), cluster.endpoints(), leader, scenario.load().conns());
    Driver driver = ScenarioDrivers.open(scenario, cluster, !cluster.managed(), time);
    Limits limits =
        new Limits(scenario.deadline(), iterationLimit, clusterStop, cluster.lateWrites());
    try {
      return new WarmLane(
          time, scenario, workload, driver, Connections.open(driver, pinned), limits);
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      driver.close();
      throw e;
    }
  }

  /** How many clients it has. */
  static int clients(Scenario scenario) {
    return Math.max(LEAST_CLIENTS, scenario.clients().orElse(0));
  }

  /** Runs it at full speed for this long. */
  GeneratorResult run(Duration length) throws ClusterException, InterruptedException {
    return undisturbed(
        new Loops(time, scenario, workload, 0)
            .busy(connections.all(), clients(scenario), length, limits));
  }

  /** The schedule of an open load and its slots are code of their own; does nothing without. */
  void runSchedule() throws ClusterException, InterruptedException {
    if (scenario.load() instanceof OpenLoad) {
      undisturbed(
          new Loops(time, scenario, workload, 0)
              .warmup(connections.all(), new IterationLength.Time(OPEN_LOOP), 1, limits));
    }
  }

  private static GeneratorResult undisturbed(LoadLoop loop)
      throws ClusterException, InterruptedException {
    LoopResult result = loop.run().get(0);
    if (result.interrupted()) {
      throw new InterruptedException();
    }
    Optional<StopReason> stopped = result.stopped();
    if (stopped.isPresent() && stopped.get().kind() == StopReason.Kind.CLUSTER) {
      throw new ClusterException("the generator's warm-up was stopped: " + stopped.get().message());
    }
    return result.generator();
  }

  @Override
  public void close() {
    connections.close();
    driver.close();
  }
}
