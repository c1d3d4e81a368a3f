package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.scenario.Outcome;

/**
 * What unrelated load on the machine can do to a real measurement, and tests therefore tolerate.
 */
public final class BusyMachine {
  private static final Set<Code> TOLERATED =
      Set.of(
          Code.GENERATOR_LIMITED,
          Code.GENERATOR_DOMINATES,
          Code.LEADER_CHANGED,
          Code.LITTLES_LAW,
          Code.MEMBER_SILENT,
          Code.NOT_STEADY,
          Code.OVERLOADED);

  /** The events during which requests can fail although nothing is broken. */
  private static final Set<Code> STALLS = Set.of(Code.LEADER_CHANGED, Code.MEMBER_SILENT);

  private BusyMachine() {}

  /** Asserts that a row is valid, apart from findings that a busy machine can cause. */
  public static void isTheOnlyExcuseOf(ScenarioResult row) {
    List<Finding> others =
        row.verdict().findings().stream()
            .filter(finding -> finding.invalidates() && !TOLERATED.contains(finding.code()))
            .toList();
    assertThat(others).allMatch(finding -> finding.code() == Code.ERRORS);
    if (!others.isEmpty()) {
      explainsTheErrorsOf(row);
    }
  }

  /** Asserts that no request failed, except for lack of a response in an election or a stall. */
  public static void explainsTheErrorsOf(ScenarioResult row) {
    List<Finding> findings = row.verdict().findings();
    boolean stalled = findings.stream().map(Finding::code).anyMatch(STALLS::contains);
    assertThat(row.runs())
        .flatExtracting(RunResult::measured)
        .flatExtracting(IterationResult::outcomes)
        .extracting(OutcomeResult::outcome)
        .as("outcomes of %s, with %s", row.scenario().id(), findings)
        .isSubsetOf(
            stalled
                ? Set.of(Outcome.OK, Outcome.TIMEOUT, Outcome.UNAVAILABLE)
                : Set.of(Outcome.OK));
  }

  /** Returns a row's main cause apart from a late generator, which ranks above all others. */
  public static Cause.Kind otherMainCauseOf(ScenarioResult row) {
    Cause cause = row.foundCause().orElseThrow();
    return Stream.concat(Stream.of(cause.kind()), cause.also().stream())
        .filter(kind -> kind != Cause.Kind.GENERATOR)
        .findFirst()
        .orElse(Cause.Kind.NONE);
  }
}
