package org.etcdbench.core.driver;

import java.util.OptionalLong;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.core.driver.http2.Peer;
import org.etcdbench.core.driver.libraries.Library;
import org.etcdbench.core.driver.libraries.LibraryVersions;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;

/** Creates drivers by kind. */
public final class Drivers {
  private Drivers() {}

  public static Driver open(DriverKind kind, DriverSettings settings) {
    return switch (kind) {
      case LEAN -> new LeanDriver(settings);
      case JETCD -> new JetcdDriver(settings);
      case LOOPBACK -> new LoopbackDriver();
      case OTHER -> throw noDriver();
    };
  }

  /**
   * Opens the driver of a scenario that may read existing keys.
   *
   * @param rangeBytes the measured size of its largest response with such keys; empty if unknown
   */
  public static Driver open(
      Scenario scenario, DriverSettings settings, boolean besideMembers, OptionalLong rangeBytes) {
    return scenario.driver() == DriverKind.LEAN
        ? new LeanDriver(
            settings,
            Peer.ALL_STREAMS,
            EventLoops.of(scenario, rangeBytes, EventLoops.max(besideMembers)))
        : open(scenario.driver(), settings);
  }

  /**
   * Describes the library, its version and its performance settings in one line. Results are
   * compared by {@link DriverFingerprint} instead. Its "no retries" refers to calls that may have
   * been applied.
   */
  public static String detail(DriverKind kind) {
    return switch (kind) {
      case LEAN ->
          "own HTTP/2 and gRPC on "
              + LibraryVersions.LOADED.describe(Library.NETTY, "netty")
              + ", "
              + LeanDriver.transport()
              + ", no retries, PINGs answered with the next request";
      case JETCD ->
          LibraryVersions.LOADED.describe(Library.JETCD, "jetcd-core")
              + ", "
              + LibraryVersions.LOADED.describe(Library.GRPC, "grpc-java")
              + ", direct executor, no retries but gRPC's own of what no member began";
      case LOOPBACK -> "no network, 1 event loop";
      case OTHER -> throw noDriver();
    };
  }

  private static IllegalArgumentException noDriver() {
    return new IllegalArgumentException("other tools send their own requests and have no driver");
  }
}
