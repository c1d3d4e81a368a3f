package org.etcdbench.core.result;

import java.time.Duration;
import java.util.Optional;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.setting.Settings;
import org.jspecify.annotations.Nullable;

/**
 * When to stop adding runs, if their number is not fixed.
 *
 * @param precisionPct the largest acceptable half-width of a headline interval; null to add runs
 *     until the time is used
 * @param maxTime the time limit of one invocation
 */
public record RunGoal(@Nullable Double precisionPct, Duration maxTime) {

  /** The time limit if only a precision is set. */
  public static final Duration DEFAULT_MAX_TIME = Duration.ofMinutes(30);

  /** The largest number of runs of a test, whether it is fixed or not. */
  public static final int MAX_RUNS = Settings.MAX_RUNS;

  public RunGoal {
    if (precisionPct != null && !(precisionPct > 0 && precisionPct < 100)) {
      throw new IllegalArgumentException(
          "the precision must be > 0% and < 100%, got: " + precisionPct + "%");
    }
    if (maxTime.toMillis() <= 0 || maxTime.compareTo(Durations.LONGEST) > 0) {
      throw new IllegalArgumentException(
          "the time limit must be > 0 and <= "
              + Durations.format(Durations.LONGEST)
              + ", got: "
              + Durations.format(maxTime));
    }
  }

  /** The precision in percent; empty if only the time is limited. */
  public Optional<Double> targetPct() {
    return Optional.ofNullable(precisionPct);
  }
}
