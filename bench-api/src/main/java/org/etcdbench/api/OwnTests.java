package org.etcdbench.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.etcdbench.api.runner.RunOptions;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;

/**
 * The tests that run custom operations.
 *
 * @param operations the custom operations, by test name
 * @param withBuiltIn whether the plan's built-in tests also run
 */
record OwnTests(Map<String, OwnOperation> operations, boolean withBuiltIn)
    implements RunOptions.OwnTests {

  @Override
  public Plan addTo(Plan plan) {
    List<Scenario> tests = new ArrayList<>(withBuiltIn ? plan.scenarios() : List.of());
    Map<Load, Scenario> byLoad = new LinkedHashMap<>();
    plan.scenarios().forEach(test -> byLoad.putIfAbsent(test.load(), test));
    operations
        .keySet()
        .forEach(name -> byLoad.values().forEach(like -> tests.add(calls(name, like))));
    return plan.with(tests);
  }

  @Override
  public Driver driver(Scenario test) {
    return new OwnDriver(Objects.requireNonNull(operations.get(test.keys())), test.timeout());
  }

  private static Scenario calls(String name, Scenario like) {
    return new Scenario(
        like.members(),
        DriverKind.OTHER,
        Operation.CALL,
        null,
        Target.ALL,
        like.load(),
        like.data(),
        like.warmup(),
        like.measurement(),
        like.timeout(),
        null,
        null,
        name,
        null,
        null,
        like.database(),
        like.variant());
  }
}
