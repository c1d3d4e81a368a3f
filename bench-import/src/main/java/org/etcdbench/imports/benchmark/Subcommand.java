package org.etcdbench.imports.benchmark;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The subcommands of etcd's {@code benchmark}, from {@code tools/benchmark/cmd} of 3.0 to 3.7. */
public enum Subcommand {
  PUT,
  RANGE,
  TXN_PUT,
  TXN_MIXED,
  LEASE_KEEPALIVE,
  WATCH,
  WATCH_GET,
  WATCH_LATENCY,
  STM,
  MVCC;

  /** The name on the command line. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static Optional<Subcommand> labelled(String word) {
    return Stream.of(values()).filter(one -> one.label().equals(word)).findFirst();
  }
}
