package org.etcdbench.core.run;

import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.coordination.CoordinatedDriver;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSettings;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.watch.CatchUpDriver;

/** Makes what sends the requests of a scenario. */
final class ScenarioDrivers {
  private ScenarioDrivers() {}

  /**
   * A driver for a scenario on a cluster.
   *
   * @param membersGoOn whether the cluster is used when the scenario is done: what its clients hold
   *     is then given back
   */
  static Driver open(Scenario scenario, Cluster cluster, boolean membersGoOn, Time time) {
    return open(
        scenario,
        new DriverSettings(scenario.deadline(), cluster.access(), cluster.tokens()),
        cluster.managed(),
        membersGoOn,
        time);
  }

  /** The same where the cluster is another worker's. */
  static Driver open(
      Scenario scenario, DriverSettings settings, boolean managed, boolean membersGoOn, Time time) {
    Driver driver = Drivers.open(scenario, settings, managed);
    Operation operation = scenario.operation();
    if (operation.catchesUp()) {
      return new CatchUpDriver(driver, scenario.timeout());
    }
    return operation.hasLeases() && !operation.endsLeasesAtOnce()
        ? new CoordinatedDriver(driver, scenario.leases().orElseThrow(), membersGoOn, time)
        : driver;
  }
}
