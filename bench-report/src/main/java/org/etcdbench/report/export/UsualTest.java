package org.etcdbench.report.export;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;

/**
 * A test of {@code benchmark table}.
 *
 * @param consistency empty for a write
 * @param clients each has its own connection
 */
public record UsualTest(
    Operation operation, Optional<Consistency> consistency, Target target, int clients) {
  /** The name of the profile that runs these tests. */
  public static final String PROFILE = "table";

  /** The seven tests, in the order of their rows. */
  public static final List<UsualTest> ALL =
      List.of(
          write(Target.LEADER, 1),
          write(Target.LEADER, 100),
          write(Target.ALL, 100),
          read(Consistency.LINEARIZABLE, Target.LEADER, 1),
          read(Consistency.LINEARIZABLE, Target.ALL, 100),
          read(Consistency.SERIALIZABLE, Target.LEADER, 1),
          read(Consistency.SERIALIZABLE, Target.ALL, 100));

  private static UsualTest write(Target target, int clients) {
    return new UsualTest(Operation.PUT, Optional.empty(), target, clients);
  }

  private static UsualTest read(Consistency consistency, Target target, int clients) {
    return new UsualTest(Operation.RANGE, Optional.of(consistency), target, clients);
  }

  /** Whether this is a result of {@code benchmark table}, which may be unfinished. */
  public static boolean produced(BenchResult result) {
    return result.profile().name().equals(PROFILE)
        && result.kind() == ResultKind.RUN
        && !result.imported()
        && !result.scenarios().isEmpty()
        && result.scenarios().stream()
            .allMatch(row -> ALL.stream().anyMatch(test -> test.matches(row)));
  }

  boolean matches(ScenarioResult row) {
    return keys().entrySet().stream()
        .allMatch(key -> row.key(key.getKey()).equals(Optional.of(key.getValue())));
  }

  Map<ScenarioKey, String> keys() {
    Map<ScenarioKey, String> keys = new EnumMap<>(ScenarioKey.class);
    keys.put(ScenarioKey.OPERATION, operation.label());
    consistency.ifPresent(read -> keys.put(ScenarioKey.CONSISTENCY, read.label()));
    keys.put(ScenarioKey.TARGET, target.label());
    keys.put(ScenarioKey.CONNS, Integer.toString(clients));
    keys.put(ScenarioKey.CLIENTS, Integer.toString(clients));
    return keys;
  }
}
