package org.etcdbench.core.driver;

import java.time.Duration;
import java.util.OptionalLong;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.run.load.ScenarioDrivers;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/** Drivers and their settings for tests. */
public final class DriverSamples {
  private DriverSamples() {}

  /** Returns the settings for members without TLS or authentication. */
  public static DriverSettings settings(Duration timeout) {
    return settings(timeout, Access.OPEN, Tokens.NONE);
  }

  public static DriverSettings settings(Duration timeout, Access access, Tokens tokens) {
    return new DriverSettings(timeout, access, tokens, DriverSettings.PROBE_KEY, TlsProvider.JDK);
  }

  /** Opens the driver that a run would use for a test on this cluster. */
  public static Driver open(Scenario test, Cluster cluster, boolean clusterIsReused) {
    DriverSettings settings =
        ScenarioDrivers.settings(test, cluster, LoadTls.of(cluster).provider());
    return ScenarioDrivers.open(
        test, settings, OptionalLong.empty(), cluster.managed(), clusterIsReused, Time.SYSTEM);
  }
}
