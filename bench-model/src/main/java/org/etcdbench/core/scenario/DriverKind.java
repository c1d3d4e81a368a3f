package org.etcdbench.core.scenario;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The client implementations that can send requests. */
public enum DriverKind {
  /** The built-in minimal gRPC client on Netty. */
  LEAN,
  /** jetcd-core, tuned for measuring. */
  JETCD,
  /** Completes requests without a network, to measure the generator's own limit. */
  LOOPBACK,
  /** An external client: another tool whose result was imported, or a library user's code. */
  OTHER;

  /** The name used on the command line and in files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the built-in drivers. */
  public static List<DriverKind> ours() {
    return Arrays.stream(values()).filter(kind -> kind != OTHER).toList();
  }

  /** The names of {@link #ours}, for messages. */
  public static String labels() {
    return ours().stream().map(DriverKind::label).collect(Collectors.joining(", "));
  }

  /**
   * Returns the built-in driver with the given name.
   *
   * @throws IllegalArgumentException if the name is unknown
   */
  public static DriverKind parse(String label) {
    return ours().stream()
        .filter(kind -> kind.label().equalsIgnoreCase(label.strip()))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown driver '" + label + "'; available drivers: " + labels()));
  }
}
