package org.etcdbench.cluster.ssh;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;

/** Collects host problems, so that all can be reported together. */
final class HostProblems {
  private final List<String> problems = new ArrayList<>();

  synchronized void add(ClusterException problem) {
    problems.add(String.valueOf(problem.getMessage()));
  }

  /** Throws an exception listing all problems, if there are any. */
  synchronized void requireNone() throws ClusterException {
    if (!problems.isEmpty()) {
      throw new ClusterException(
          problems.stream()
              .sorted()
              .map(problem -> "\n  " + problem.replace("\n", "\n    "))
              .collect(
                  Collectors.joining("", "the hosts are not ready, so nothing was measured:", "")));
    }
  }
}
