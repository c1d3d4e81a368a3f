package org.etcdbench.cli.benchmark;

import java.util.List;
import java.util.OptionalInt;
import org.etcdbench.report.summary.ReliableResult;

/**
 * Where and how often a command's tests run.
 *
 * @param members the sizes of the clusters to start; empty for an existing cluster
 * @param endpoints the number of endpoints of an existing cluster
 * @param stopIf the latency limits on an existing cluster; empty for the default
 * @param askedRuns the value of {@code --runs}; empty for the default
 */
record Setup(List<Integer> members, int endpoints, List<String> stopIf, OptionalInt askedRuns) {
  /** Higher than the limit of {@code run}, because this command asks for full speed. */
  private static final String DEFAULT_STOP_IF = "p99>1s";

  Setup {
    members = List.copyOf(members);
    stopIf = stopIf.isEmpty() ? List.of(DEFAULT_STOP_IF) : List.copyOf(stopIf);
  }

  /** Whether several cluster sizes are compared. */
  boolean compares() {
    return members.size() > 1;
  }

  boolean existing() {
    return members.isEmpty();
  }

  int runs() {
    return askedRuns.orElse(compares() ? ReliableResult.MIN_RUNS : 1);
  }
}
