package org.etcdbench.api;

import com.google.common.collect.Lists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.util.ParameterText;
import org.etcdbench.runner.RunOptions;

/**
 * The tests that run custom code: one for each operation, load and combination of parameters.
 *
 * @param operations by test name
 * @param parameters the values of each parameter, by name
 * @param withBuiltIn whether the plan's built-in tests also run
 * @param failures receives what the code throws
 * @param warmupLimit the longest warm-up of the code; empty for the default
 */
record OwnTests(
    Map<String, Code> operations,
    Map<String, List<String>> parameters,
    boolean withBuiltIn,
    CodeFailures failures,
    Optional<Duration> warmupLimit)
    implements RunOptions.OwnTests {
  static final OwnTests NONE =
      new OwnTests(Map.of(), Map.of(), false, new CodeFailures(), Optional.empty());

  private static final Pattern VALUE =
      Pattern.compile("[^,\\p{C}\\s]([^,\\p{C}]{0,58}[^,\\p{C}\\s])?");

  /** Existing programs may have given their tests the name of any other operation. */
  private static final Set<Operation> RESERVED =
      EnumSet.range(Operation.PUT, Operation.CREATE_LEASED);

  private static final int MAX_COMBINATIONS = 1000;

  /** A custom operation, as the drivers that call it. */
  record Code(boolean blocking, BiFunction<Scenario, CodeFailures, OwnDriver<?>> driver) {}

  OwnTests withOperation(String name, Code code) {
    if (!Call.NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a test name must contain only letters, digits, '-' and '_', got: '" + name + "'");
    }
    boolean builtIn = RESERVED.stream().map(Operation::label).anyMatch(name::equals);
    if (builtIn || operations.containsKey(name)) {
      throw new IllegalArgumentException(
          "the test name '%s' is taken by %s; choose another, such as 'my-%s'"
              .formatted(name, builtIn ? "a built-in operation" : "another test", name));
    }
    return new OwnTests(
        Bench.with(operations, name, code), parameters, withBuiltIn, failures, warmupLimit);
  }

  OwnTests withParameter(String name, List<String> values) {
    if (!Call.NAME.matcher(name).matches() || ScenarioKey.labelled(name).isPresent()) {
      throw new IllegalArgumentException(
          "a parameter name must contain only letters, digits, '-' and '_', and must not be one of "
              + ScenarioKey.labels()
              + ", got: '"
              + name
              + "'");
    }
    if (values.isEmpty()
        || Set.copyOf(values).size() < values.size()
        || !values.stream().allMatch(VALUE.asMatchPredicate())) {
      throw new IllegalArgumentException(
          "parameter "
              + name
              + " needs distinct values of 1 to 60 characters, without commas, control characters or surrounding spaces");
    }
    Map<String, List<String>> all = Bench.with(parameters, name, values);
    if (all.values().stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b)
        > MAX_COMBINATIONS) {
      throw new IllegalArgumentException(
          "the parameters have more than " + MAX_COMBINATIONS + " combinations; use fewer values");
    }
    return new OwnTests(operations, all, withBuiltIn, failures, warmupLimit);
  }

  OwnTests forRun(boolean builtIn, CodeFailures ofRun) {
    return new OwnTests(operations, parameters, builtIn, ofRun, warmupLimit);
  }

  OwnTests withWarmupLimit(Optional<Duration> limit) {
    return new OwnTests(operations, parameters, withBuiltIn, failures, limit);
  }

  /** Writes a target such as {@code increment.p99<20ms} in the form that profiles accept. */
  String target(String text) {
    for (String name : operations.keySet()) {
      if (text.strip().startsWith(name + ".")) {
        return Operation.CALL.label() + "(" + name + ")" + text.strip().substring(name.length());
      }
    }
    return text;
  }

  @Override
  public Plan addTo(Plan plan) {
    List<Scenario> tests = new ArrayList<>(withBuiltIn ? plan.scenarios() : List.of());
    Map<List<Object>, Scenario> models = new LinkedHashMap<>();
    for (Scenario test : plan.scenarios()) {
      models.putIfAbsent(List.of(test.members(), test.load(), test.stored()), test);
    }
    operations.forEach(
        (name, code) -> {
          for (List<String> values : Lists.cartesianProduct(List.copyOf(parameters.values()))) {
            models.values().forEach(like -> tests.add(calls(name, code, values, like)));
          }
        });
    return warmupLimit.map(plan::withCodeWarmupLimit).orElse(plan).with(tests);
  }

  @Override
  public Driver driver(Scenario test) {
    return Objects.requireNonNull(operations.get(test.name())).driver().apply(test, failures);
  }

  private Scenario calls(String name, Code code, List<String> values, Scenario like) {
    Map<String, String> chosen = new LinkedHashMap<>();
    parameters.keySet().forEach(parameter -> chosen.put(parameter, values.get(chosen.size())));
    return ScenarioBuilder.putsLike(like)
        .driver(DriverKind.OTHER)
        .operation(Operation.CALL)
        .target(Target.ALL)
        .load(code.blocking() ? withinThreadLimit(like.load()) : like.load())
        .keys(name)
        .variant(chosen.isEmpty() ? null : ParameterText.format(chosen))
        .build();
  }

  private static Load withinThreadLimit(Load load) {
    if (load instanceof OpenLoad open) {
      int threads = Math.min(open.maxInFlight(), BlockingDriver.MAX_THREADS);
      return new OpenLoad(open.conns(), open.rate(), open.arrival(), threads);
    }
    if (((ClosedLoad) load).clients() > BlockingDriver.MAX_THREADS) {
      throw new IllegalArgumentException(
          "blocking code can have at most "
              + BlockingDriver.MAX_THREADS
              + " clients, because each needs a thread; use fewer, or use measure with asynchronous code");
    }
    return load;
  }
}
