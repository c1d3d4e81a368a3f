package org.etcdbench.runner;

import com.google.common.collect.Comparators;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.GrowthAdvice;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.run.benchmark.WriteForecast;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * Finds the largest request count of the {@code benchmark} command that fits into the databases.
 *
 * @param plan the refused tests, with every run that may be replaced
 * @param option the flag that sets the count
 */
record LargestTotal(Plan plan, String option) implements GrowthAdvice {
  /** The rest is for what other clients write until the command is repeated. */
  private static final double USED_SHARE = 0.98;

  /**
   * The guard of a running load may count the last 350 ms of writes twice, and assumes that a
   * database grows by at most 200 MiB/s.
   */
  private static final double RECENT_BYTES = 70 << 20;

  private static final MathContext THREE_DIGITS = new MathContext(3, RoundingMode.DOWN);
  private static final String PUT_TOTAL = "--put-total";

  /** Returns general advice for any other command. */
  static GrowthAdvice of(Plan plan, Optional<Invocation> command) {
    if (command.filter(Invocation::imitatesEtcdBenchmark).isEmpty()) {
      return GENERAL;
    }
    boolean watches = plan.scenarios().get(0).watchers() > 0;
    return new LargestTotal(plan, watches ? PUT_TOTAL : "--total");
  }

  @Override
  public String within(long roomBytes) {
    Scenario first = plan.scenarios().get(0);
    long fitting = 0;
    long refused = total(first);
    while (refused - fitting > 1) {
      long middle = fitting + (refused - fitting) / 2;
      if (fits(middle, USED_SHARE * roomBytes)) {
        fitting = middle;
      } else {
        refused = middle;
      }
    }
    long rounded = BigDecimal.valueOf(fitting).round(THREE_DIGITS).longValue();
    boolean tooShort =
        first.load() instanceof OpenLoad open
            && time(rounded, open).compareTo(IterationLength.Time.SHORTEST) < 0;
    return rounded == 0 || tooShort
        ? "write fewer or smaller keys and values"
        : "use " + option + "=" + rounded + " or less";
  }

  /**
   * Being accepted at the start is not enough: the guard of a running load also reserves space for
   * recent writes and for deleting its keys.
   */
  private boolean fits(long total, double roomBytes) {
    List<Scenario> tests = plan.scenarios().stream().map(test -> withTotal(test, total)).toList();
    long growth = WriteForecast.foreseenBytes(plan.with(tests));
    double reserve = tests.stream().mapToDouble(test -> reserve(test, total)).max().orElse(0);
    return growth + reserve <= roomBytes;
  }

  private static double reserve(Scenario test, long total) {
    return Math.min(RECENT_BYTES, total * ScenarioWrites.bytesPerRequest(test))
        + ScenarioWrites.deletionBytes(test, total);
  }

  private static long total(Scenario test) {
    IterationLength length = test.measurement().length();
    if (test.load() instanceof OpenLoad open && length instanceof IterationLength.Time time) {
      return (long) (open.peakPerSec() * time.duration().toMillis() / Units.MS_PER_S);
    }
    return ((IterationLength.Requests) length).count();
  }

  private static Scenario withTotal(Scenario test, long total) {
    IterationLength length =
        test.load() instanceof OpenLoad open
            ? new IterationLength.Time(
                Comparators.max(IterationLength.Time.SHORTEST, time(total, open)))
            : new IterationLength.Requests(total, true);
    return test.with(test.load(), test.warmup(), new Iterations(1, length));
  }

  /** At a fixed rate, the command converts the count to whole milliseconds. */
  private static Duration time(long total, OpenLoad load) {
    return Duration.ofMillis((long) Math.ceil(total * Units.MS_PER_S / load.peakPerSec()));
  }
}
