package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import org.etcdbench.core.scenario.Slo;

/**
 * A target of the user's own, and what became of it.
 *
 * @param slo the target; a chart draws its {@link Slo#limit} where it shows {@link Slo#figure}
 * @param outcomes one for each value of the compared key
 * @param loadReduced whether it has no verdict because the load that it applies to did not run
 */
public record Objective(Slo slo, List<Outcome> outcomes, boolean loadReduced) {

  public Objective {
    Objects.requireNonNull(slo, "slo is null");
    outcomes = List.copyOf(outcomes);
  }

  /** Under the load that it applies to. */
  public Objective(Slo slo, List<Outcome> outcomes) {
    this(slo, outcomes, false);
  }

  /** Whether it was missed for any value. */
  public boolean missed() {
    return outcomes.stream().anyMatch(outcome -> outcome.verdict() == Verdict.MISSED);
  }

  /** Whether it was met for all values. */
  public boolean met() {
    return !outcomes.isEmpty()
        && outcomes.stream().allMatch(outcome -> outcome.verdict() == Verdict.MET);
  }

  /** What became of a target. */
  public enum Verdict {
    /** All tests that it is for are within it. */
    MET,
    /** At least one is not. */
    MISSED,
    /** There is no test that it is for, or one is invalid or has too few requests. */
    UNKNOWN
  }

  /**
   * What became of it for one value of the compared key.
   *
   * @param value of the compared key: {@code 7}
   * @param verdict whether it was met
   * @param worst the worst figure, in the unit of the target's limit; NaN where there is none
   * @param test the label of the test that has it; empty where there is none
   * @param skipped tests that do not count, because a CPU quota that nobody asked for throttled
   *     them
   */
  public record Outcome(String value, Verdict verdict, double worst, String test, int skipped) {
    public Outcome {
      Objects.requireNonNull(value, "value is null");
      Objects.requireNonNull(verdict, "verdict is null");
      Objects.requireNonNull(test, "test is null");
    }

    /** With no test skipped. */
    public Outcome(String value, Verdict verdict, double worst, String test) {
      this(value, verdict, worst, test, 0);
    }
  }
}
