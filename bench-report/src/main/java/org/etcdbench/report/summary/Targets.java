package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.summary.Objective.Verdict;
import org.etcdbench.report.util.Texts;

/**
 * The targets of one result, and their joint verdict.
 *
 * @param key the key for whose values each target is checked
 * @param values the values of that key
 */
public record Targets(ComparedKey key, List<String> values, List<Objective> objectives) {
  /** Those of a result without targets. */
  public static final Targets NONE =
      new Targets(new ComparedKey.OfScenario(ScenarioKey.MEMBERS), List.of(), List.of());

  public Targets {
    values = List.copyOf(values);
    objectives = List.copyOf(objectives);
  }

  /** Checks the stored targets. A capacity search has none: its trials miss them on purpose. */
  public static Targets of(BenchResult result) {
    return result.profile().objectives().isEmpty() || result.kind().hasTrials()
        ? NONE
        : of(Summary.of(result));
  }

  public static Targets of(Summary summary) {
    return new Targets(summary.key(), summary.values(), summary.objectives());
  }

  /** Missed if any target is; otherwise unknown unless all are met. */
  public Verdict verdict() {
    if (!missed().isEmpty()) {
      return Verdict.MISSED;
    }
    return unknown().isEmpty() ? Verdict.MET : Verdict.UNKNOWN;
  }

  public List<Objective> missed() {
    return objectives.stream().filter(Objective::missed).toList();
  }

  public List<Objective> unknown() {
    return objectives.stream().filter(target -> !target.missed() && !target.met()).toList();
  }

  /** One line for each target and compared value. */
  public List<TargetLine> lines() {
    return objectives.stream()
        .flatMap(target -> target.outcomes().stream().map(one -> TargetLine.of(this, target, one)))
        .toList();
  }

  /** Names the skipped tests, and says how to check them; empty if there are none. */
  public Optional<String> skippedTests() {
    List<Objective> skipping =
        objectives.stream()
            .filter(target -> target.outcomes().stream().anyMatch(one -> one.skipped() > 0))
            .toList();
    if (skipping.isEmpty()) {
      return Optional.empty();
    }
    String tests =
        skipping.stream()
            .flatMap(target -> target.outcomes().stream())
            .flatMap(outcome -> outcome.skippedTests().stream())
            .distinct()
            .collect(Collectors.joining("; "));
    return Optional.of(
        skipping.get(0).sideBySide()
            ? Texts.join(": ", "Competed with the other build", tests)
                + ". To check them, use -p pairing=alternating."
            : Texts.join(": ", "Throttled by the CPU quota", tests)
                + ". To check them, use -p member-cpus=shared or a number of CPUs.");
  }
}
