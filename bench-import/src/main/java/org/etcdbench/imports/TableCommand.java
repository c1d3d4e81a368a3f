package org.etcdbench.imports;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.imports.benchmark.Subcommand;

/**
 * A command of etcd's {@code benchmark} above a table. It is a template for the rows, which may
 * have varied any flag, so the tool's defaults do not apply.
 *
 * @param keys the settings that the command states
 */
record TableCommand(int line, BenchmarkCall call, Map<ScenarioKey, String> keys) {
  /** Subcommands whose output is one summary, and so one row. */
  private static final Set<Subcommand> OF_ONE_TEST =
      Set.of(Subcommand.PUT, Subcommand.RANGE, Subcommand.TXN_PUT, Subcommand.LEASE_KEEPALIVE);

  TableCommand {
    keys = Map.copyOf(keys);
  }

  /**
   * Reads the settings of a command.
   *
   * @throws IllegalArgumentException if they cannot describe the rows of a table
   */
  static TableCommand of(int line, BenchmarkCall call) {
    if (!OF_ONE_TEST.contains(call.subcommand())) {
      throw new IllegalArgumentException(
          "benchmark " + call.subcommand().label() + " does not describe a single test");
    }
    Optional<String> refusal = BenchmarkFlags.refusal(call);
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
    ScenarioDraft scenario = new ScenarioDraft();
    BenchmarkSettings.apply(call, false, scenario);
    BenchmarkFlags.WITH_DEFAULT.entrySet().stream()
        .filter(flag -> !call.has(flag.getValue()))
        .forEach(flag -> scenario.forget(flag.getKey()));
    return new TableCommand(line, call, scenario.known());
  }

  /** Whether the command has the operation, or one that a table would call by the same name. */
  boolean sends(String operation) {
    return operation.equals(keys.get(ScenarioKey.OPERATION))
        || (operation.equals(Operation.RANGE.label()) && call.subcommand() == Subcommand.RANGE);
  }

  /** Whether the row has no value that differs from the command's. */
  boolean agreesWith(ScenarioDraft row) {
    return keys.entrySet().stream()
        .filter(key -> key.getKey() != ScenarioKey.OPERATION && key.getKey() != ScenarioKey.VARIANT)
        .allMatch(key -> row.get(key.getKey()).orElse(key.getValue()).equals(key.getValue()));
  }
}
