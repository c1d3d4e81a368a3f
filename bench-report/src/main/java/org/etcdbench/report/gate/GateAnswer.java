package org.etcdbench.report.gate;

import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Targets;

/**
 * Whether a result passes, given its comparison with the baseline and its own targets. The exit
 * codes of {@code gate} and {@code run}, their files and the library's assertion all follow this.
 *
 * @param targets those of the judged result; a baseline's targets do not count
 * @param failOnInconclusive whether even an ordinary inconclusive night does not pass
 */
public record GateAnswer(GateReport report, Targets targets, boolean failOnInconclusive) {

  /** What a job must make of the result, from best to worst. */
  public enum Outcome {
    PASSED,
    UNDECIDED,
    FAILED
  }

  /** The answer under default settings, for the result that the report judges. */
  public static GateAnswer of(GateReport report, BenchResult result) {
    return new GateAnswer(report, Targets.of(result), false);
  }

  /** Like too many errors, a missed target counts as a regression. */
  public GateVerdict verdict() {
    return switch (targets.verdict()) {
      case MET -> report.verdict();
      case MISSED -> GateVerdict.REGRESSION;
      case UNKNOWN ->
          report.verdict() == GateVerdict.REGRESSION
              ? GateVerdict.REGRESSION
              : GateVerdict.INCONCLUSIVE;
    };
  }

  public Outcome outcome() {
    return switch (verdict()) {
      case PASS, IMPROVEMENT -> Outcome.PASSED;
      case REGRESSION -> Outcome.FAILED;
      case INCONCLUSIVE ->
          isOrdinaryNight() && !failOnInconclusive ? Outcome.PASSED : Outcome.UNDECIDED;
    };
  }

  /** Whether the result fails, or is suspicious. */
  public boolean alarms() {
    return outcome() == Outcome.FAILED || Suspicion.of(report).isPresent();
  }

  /**
   * Whether everything was checked, and only precision is lacking. Separate results vary by more
   * than the tolerance, so nearly every unchanged night is like this. A pair has no such excuse.
   */
  private boolean isOrdinaryNight() {
    return report.samplesAreResults()
        && report.checkedEverything()
        && targets.verdict() == Objective.Verdict.MET
        && Suspicion.of(report).isEmpty();
  }
}
