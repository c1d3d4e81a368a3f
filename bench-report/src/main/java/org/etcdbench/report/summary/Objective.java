package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import org.etcdbench.core.scenario.Slo;

/**
 * A user-defined target and its outcomes.
 *
 * @param slo the target; charts of {@link Slo#figure} draw its {@link Slo#limit}
 * @param outcomes one for each value of the compared key
 * @param loadReduced whether the target was not checked because the load was reduced
 * @param sideBySide whether tests were skipped because two builds competed, and not for a quota
 */
public record Objective(Slo slo, List<Outcome> outcomes, boolean loadReduced, boolean sideBySide) {

  public Objective {
    Objects.requireNonNull(slo, "slo is null");
    outcomes = List.copyOf(outcomes);
  }

  /** Whether the target was missed for any compared value. */
  public boolean missed() {
    return outcomes.stream().anyMatch(outcome -> outcome.verdict() == Verdict.MISSED);
  }

  /** Whether the target was met for all compared values. */
  public boolean met() {
    return !outcomes.isEmpty()
        && outcomes.stream().allMatch(outcome -> outcome.verdict() == Verdict.MET);
  }

  /** The result of checking a target. */
  public enum Verdict {
    /** All applicable tests met the target. */
    MET,
    /** At least one test missed the target. */
    MISSED,
    /**
     * No test applies, one is skipped, invalid or has too few requests, or the run is incomplete.
     */
    UNKNOWN
  }

  /**
   * The outcome of a target for one value of the compared key.
   *
   * @param value the compared value, such as {@code 7}
   * @param worst the worst figure, in the unit of the target's limit; NaN if unknown, and infinite
   *     for a latency that timeouts or an overload leave unbounded
   * @param test the label of the test with the worst figure; empty if there is none
   * @param skipped the number of tests that are excluded, because they did not meet the target
   *     while the default CPU quota throttled them, or competed with another build
   * @param skippedTests the labels of those tests
   */
  public record Outcome(
      String value,
      Verdict verdict,
      double worst,
      String test,
      int skipped,
      List<String> skippedTests) {
    public Outcome {
      Objects.requireNonNull(value, "value is null");
      Objects.requireNonNull(verdict, "verdict is null");
      Objects.requireNonNull(test, "test is null");
      skippedTests = List.copyOf(skippedTests);
    }

    /** An outcome with no skipped tests. */
    static Outcome of(String value, Verdict verdict, double worst, String test) {
      return new Outcome(value, verdict, worst, test, 0, List.of());
    }

    /** The other tests can miss the target, but cannot show that the skipped ones meet it. */
    Outcome skipping(List<String> tests) {
      Outcome all = new Outcome(value, verdict, worst, test, tests.size(), tests);
      return tests.isEmpty() ? all : all.unconfirmed("");
    }

    /** A miss stands; a pass becomes unknown, with the reason after the name of its test. */
    Outcome unconfirmed(String reason) {
      return verdict == Verdict.MET
          ? new Outcome(value, Verdict.UNKNOWN, worst, test + reason, skipped, skippedTests)
          : this;
    }
  }
}
