package org.etcdbench.core.scenario;

import java.util.List;

/** Finds the result rows that a capacity search judges for a target on one operation. */
public final class OperationRows {
  private OperationRows() {}

  /**
   * The parts of a test that hold this operation's requests; empty if the test's own row does. An
   * event counts when its last watcher has received it.
   */
  public static List<Scenario> of(Scenario test, Operation operation) {
    List<Scenario> parts =
        test.parts().stream().filter(part -> part.operation() == operation).toList();
    return operation == Operation.WATCH && !parts.isEmpty()
        ? List.of(parts.get(parts.size() - 1))
        : parts;
  }
}
