package org.etcdbench.core.load.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.load.LimitSamples;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;

/** Runs a lease-based load against real members. */
record CoordinatedLoad(Cluster cluster, DriverKind driver, Duration ttl) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The load's result and any guarantee violations. */
  record Measured(LoopResult result, Optional<String> broken) {
    double perSecond() {
      return result.recording().outcomes().get(0).count() * 1e9 / result.windowNs();
    }

    double meanMs() {
      return result.recording().outcomes().get(0).response().meanNs() / 1e6;
    }

    double medianMs() {
      return result.recording().outcomes().get(0).response().percentileNs(50) / 1e6;
    }
  }

  /** Runs the operation against the leader as a closed load. */
  Measured run(Operation operation, int clients, int names, IterationLength length)
      throws Exception {
    Iterations once = new Iterations(1, length);
    Scenario scenario =
        new ScenarioBuilder()
            .members(3)
            .driver(driver)
            .operation(operation)
            .ttl(operation.hasLeases() ? Settings.TTL.defaultFor(operation) : null)
            .load(new ClosedLoad(1, clients))
            .data(Scenarios.data(8, 0, names, KeyOrder.SEQUENTIAL, 1))
            .warmup(new Iterations(0, length))
            .measurement(once)
            .timeout(TIMEOUT)
            .build();
    String leader = cluster.control().leadership().leader();
    DriverSettings settings = DriverSamples.settings(TIMEOUT, cluster.access(), cluster.tokens());
    try (CoordinatedDriver coordinated =
        new CoordinatedDriver(Drivers.open(driver, settings), ttl, true, Time.SYSTEM)) {
      List<Connection> connections = new ArrayList<>();
      try {
        cluster.endpoints().stream()
            .filter(member -> member.member().equals(leader))
            .map(coordinated::connect)
            .forEach(connections::add);
        connections.get(0).ready().toCompletableFuture().get(10, TimeUnit.SECONDS);
        Limits limits = LimitSamples.of(TIMEOUT, Duration.ofMinutes(1), Optional::empty);
        LoopResult result =
            new Loops(Time.SYSTEM, scenario, new Workload(scenario, "/test/"), 1, LoadWatch.NONE)
                .measurement(connections, length, 1, limits)
                .run()
                .get(0);
        return new Measured(result, coordinated.brokenPromises());
      } finally {
        connections.forEach(Connection::close);
      }
    }
  }
}
