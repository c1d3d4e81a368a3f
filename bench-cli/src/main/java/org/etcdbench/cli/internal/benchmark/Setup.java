package org.etcdbench.cli.internal.benchmark;

import java.util.List;

/**
 * Where and how often a command's tests run.
 *
 * @param members the sizes of the clusters to start; empty for an existing cluster
 * @param endpoints the number of endpoints of an existing cluster
 */
public record Setup(List<Integer> members, int endpoints, int runs) {
  /** The latency limit on an existing cluster, whose user asks for full speed. */
  public static final String STOP_IF = "p99>1s";

  public Setup {
    members = List.copyOf(members);
  }

  /** Whether several cluster sizes are compared. */
  public boolean compares() {
    return members.size() > 1;
  }

  boolean existing() {
    return members.isEmpty();
  }
}
