package org.etcdbench.core.workers;

import java.util.List;
import java.util.Optional;

/**
 * The handshake that a worker posts on joining, in a line format that any version can read.
 *
 * @param workers the expected number of workers
 * @param version the etcd-bench version
 * @param work a digest of the command, profile and endpoints
 */
public record Hello(int workers, String version, String work, String host) {
  String text() {
    return String.join("\n", Integer.toString(workers), version, work, host);
  }

  static Hello parse(String text) {
    List<String> lines = List.of(text.split("\n", -1));
    return lines.size() < 4 || !lines.get(0).matches("\\d{1,9}")
        ? new Hello(1, "unknown", "", "an unknown machine")
        : new Hello(Integer.parseInt(lines.get(0)), lines.get(1), lines.get(2), lines.get(3));
  }

  /** Describes how the other worker is incompatible; empty if it is compatible. */
  Optional<String> incompatibility(Hello other) {
    if (!version.equals(other.version)) {
      return Optional.of("runs " + other.version + ", not " + version);
    }
    if (workers != other.workers) {
      return Optional.of("expects " + other.workers + " workers, not " + workers);
    }
    return work.equals(other.work)
        ? Optional.empty()
        : Optional.of("has a different command, profile, override or cluster");
  }
}
