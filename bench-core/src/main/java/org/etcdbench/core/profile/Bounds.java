package org.etcdbench.core.profile;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.setting.ValueParser;
import org.etcdbench.core.scenario.setting.Values;

/**
 * Validates top-level values by constructing the plan that holds them. Each bound is thus defined
 * only once, and several invalid values can be reported together.
 */
final class Bounds {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private Bounds() {}

  static final ValueParser<Integer> RUNS =
      Values.checked(Values::count, v -> plan(v, 0, SECOND, SECOND));
  static final ValueParser<Double> MAX_ERROR_PCT =
      Values.checked(Values::decimal, v -> plan(1, v, SECOND, SECOND));
  static final ValueParser<Duration> GENERATOR_WARMUP =
      Values.checked(Values::duration, v -> plan(1, 0, v, SECOND));
  static final ValueParser<RunGoal> MAX_TIME =
      (name, text) -> new RunGoal(null, Values.duration(name, text));
  static final ValueParser<Duration> ITERATION_LIMIT =
      Values.checked(Values::duration, v -> plan(1, 0, SECOND, v));

  private static Plan plan(int runs, double maxErrorPct, Duration warmup, Duration limit) {
    return new Plan(
        new ProfileSource("", "", List.of(), null, null, null, null, null, null, null, null),
        List.of(new ScenarioBuilder().build()),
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
