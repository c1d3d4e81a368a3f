package org.etcdbench.jmh;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;

/** Uses the drivers and the run loop directly, without the library's guards and result files. */
public final class Harness {
  private Harness() {}

  /** Opens a driver for members without TLS or authentication. */
  public static Driver driver(DriverKind kind, Duration timeout) {
    return Drivers.open(
        kind,
        new DriverSettings(
            timeout, Access.OPEN, Tokens.NONE, DriverSettings.PROBE_KEY, TlsProvider.JDK));
  }

  /** Runs all repetitions of a plan in this process. */
  public static Benchmark.End run(
      Plan plan, String id, ClusterProvider clusters, RunListener listener) {
    Session session =
        new Session(
            id,
            clusters,
            "benchmark",
            Time.SYSTEM,
            listener,
            test -> {
              throw new IllegalArgumentException("not a built-in test: " + test.id());
            },
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            Optional.empty());
    return new Benchmark(plan, session).run();
  }
}
