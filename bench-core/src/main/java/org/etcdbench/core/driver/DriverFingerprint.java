package org.etcdbench.core.driver;

import org.etcdbench.core.driver.libraries.Library;
import org.etcdbench.core.driver.libraries.LibraryVersions;
import org.etcdbench.core.scenario.DriverKind;

/**
 * The drivers' part of a fingerprint. Stored results are matched by this text, so its words must
 * never change, even if they become untrue. People read {@link Drivers#detail} instead.
 */
public final class DriverFingerprint {
  private DriverFingerprint() {}

  /** The text for a driver with the loaded libraries, on this machine. */
  public static String of(DriverKind kind) {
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
      case OTHER -> "code of the calling program";
    };
  }
}
