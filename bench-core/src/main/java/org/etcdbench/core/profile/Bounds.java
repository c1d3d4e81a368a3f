package org.etcdbench.core.profile;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.run.EtcdSecurity;
import org.etcdbench.core.run.FreshMembers;
import org.etcdbench.core.run.ObserveSettings;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.StopRules;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;

/**
 * Validates single values by constructing the plan record that holds them. Each bound is thus
 * defined only once, and several invalid values can be reported together.
 */
final class Bounds {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final IterationLength LENGTH = new IterationLength.Time(SECOND);
  private static final Iterations ONCE = new Iterations(1, LENGTH);
  private static final Data DATA = data(8, 0, 1);

  private Bounds() {}

  static final ValueParser<Integer> CONNS = within(Values::count, v -> new ClosedLoad(v, 1));
  static final ValueParser<Integer> CLIENTS = within(Values::count, v -> new ClosedLoad(1, v));
  static final ValueParser<Double> RATE = within(Values::decimal, Rate.Constant::new);
  static final ValueParser<Integer> MAX_IN_FLIGHT =
      within(Values::count, v -> new OpenLoad(1, new Rate.Constant(1), Arrival.CONSTANT, v));
  static final ValueParser<Integer> KEY_SIZE = within(Values::bytes, v -> data(v, 0, 1));
  static final ValueParser<Long> KEY_SPACE =
      within(Values::whole, v -> data(Data.MAX_KEY_BYTES, 0, v));
  static final ValueParser<Integer> MEMBERS = within(Values::count, v -> scenario(v, ONCE, SECOND));
  static final ValueParser<Integer> LIMIT = within(Values::count, v -> list(v, 0));
  static final ValueParser<Duration> TTL = within(Values::duration, Bounds::lease);
  static final ValueParser<Duration> TIMEOUT = within(Values::duration, v -> scenario(3, ONCE, v));
  static final ValueParser<Integer> WARMUPS = within(Values::count, v -> new Iterations(v, LENGTH));
  static final ValueParser<Integer> MEASUREMENTS =
      within(Values::count, v -> scenario(3, new Iterations(v, LENGTH), SECOND));
  static final ValueParser<Integer> RUNS = within(Values::count, v -> plan(v, 0, SECOND, SECOND));
  static final ValueParser<Double> MAX_ERROR_PCT =
      within(Values::decimal, v -> plan(1, v, SECOND, SECOND));
  static final ValueParser<Duration> GENERATOR_WARMUP =
      within(Values::duration, v -> plan(1, 0, v, SECOND));
  static final ValueParser<RunGoal> MAX_TIME =
      (name, text) -> new RunGoal(null, Values.duration(name, text));
  static final ValueParser<Duration> ITERATION_LIMIT =
      within(Values::duration, v -> plan(1, 0, SECOND, v));

  /** Returns a parser that validates each value with a record's constructor. */
  private static <T> ValueParser<T> within(ValueParser<T> parser, Consumer<T> record) {
    return (name, text) -> {
      T value = parser.parse(name, text);
      record.accept(value);
      return value;
    };
  }

  private static Data data(int keySizeBytes, int valueSizeBytes, long keySpace) {
    return new Data(
        keySizeBytes, valueSizeBytes, keySpace, KeyOrder.SEQUENTIAL, 1, null, null, null, null);
  }

  private static Scenario scenario(int members, Iterations measurement, Duration timeout) {
    return new Scenario(
        members,
        DriverKind.LOOPBACK,
        Operation.PUT,
        null,
        Target.LEADER,
        new ClosedLoad(1, 1),
        DATA,
        ONCE,
        measurement,
        timeout,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** Throws if a scenario would reject this list limit and value size. */
  static void list(int limit, int valueSizeBytes) {
    var unused =
        new Scenario(
            1,
            DriverKind.LOOPBACK,
            Operation.LIST,
            Consistency.SERIALIZABLE,
            Target.ALL,
            new ClosedLoad(1, 1),
            data(8, valueSizeBytes, limit),
            ONCE,
            ONCE,
            SECOND,
            limit,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
  }

  private static void lease(Duration ttl) {
    var unused =
        new Scenario(
            1,
            DriverKind.LEAN,
            Operation.GRANT,
            null,
            Target.ALL,
            new ClosedLoad(1, 1),
            DATA,
            ONCE,
            ONCE,
            SECOND,
            null,
            null,
            null,
            ttl,
            null,
            null,
            null,
            null);
  }

  private static Plan plan(int runs, double maxErrorPct, Duration warmup, Duration limit) {
    return new Plan(
        new ProfileSource("", "", List.of(), null, null, null, null, null),
        List.of(scenario(3, ONCE, SECOND)),
        runs,
        "",
        List.of(),
        maxErrorPct,
        warmup,
        limit,
        EtcdSecurity.NONE,
        ObserveSettings.DEFAULT,
        StopRules.NEVER,
        MemberMachine.SHARED,
        FreshMembers.TEST,
        false,
        false,
        Map.of(),
        null,
        null);
  }
}
