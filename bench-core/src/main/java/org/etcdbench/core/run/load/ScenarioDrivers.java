package org.etcdbench.core.run.load;

import java.util.OptionalLong;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.load.coordination.CoordinatedDriver;
import org.etcdbench.core.load.watch.CatchUpDriver;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/** Creates the driver for a scenario. */
public final class ScenarioDrivers {
  private ScenarioDrivers() {}

  /** The driver for built-in requests that accompany a scenario, which may be a custom one. */
  public static DriverKind builtIn(Scenario scenario) {
    return scenario.driver() == DriverKind.OTHER ? DriverKind.LEAN : scenario.driver();
  }

  public static DriverSettings settings(Scenario scenario, Cluster cluster, TlsProvider tls) {
    return new DriverSettings(
        scenario.deadline(), cluster.access(), cluster.tokens(), cluster.probeKey(), tls);
  }

  /**
   * Opens a driver without a {@link Cluster}, as a secondary worker must.
   *
   * @param rangeBytes the measured size of a response with existing keys
   */
  public static Driver open(
      Scenario scenario,
      DriverSettings settings,
      OptionalLong rangeBytes,
      boolean managed,
      boolean clusterIsReused,
      Time time) {
    Driver driver = Drivers.open(scenario, settings, managed, rangeBytes);
    Operation operation = scenario.operation();
    if (operation.catchesUp()) {
      return new CatchUpDriver(driver, scenario.timeout());
    }
    return operation.hasLeases() && !operation.endsLeasesAtOnce()
        ? new CoordinatedDriver(driver, scenario.leases().orElseThrow(), clusterIsReused, time)
        : driver;
  }
}
