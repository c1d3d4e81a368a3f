package org.etcdbench.report.compare;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.verdict.DatabaseChecks;
import org.etcdbench.core.verdict.Judge;
import org.etcdbench.core.verdict.RunEnding;
import org.etcdbench.report.util.Results;

/**
 * Leaves out the run that was stopped to protect other clients, so that the earlier runs of its
 * test can answer. That run was one of the worst, so such an answer is only preliminary. Gates and
 * targets judge the stored result.
 */
public final class CompletedRuns {
  /** A result does not store its limit for errors, so they keep their stored finding. */
  private static final Judge JUDGE = new Judge(Units.PERCENT, false);

  private static final Pattern UNGUARDED = Pattern.compile("(?im)^[^#\\n]*stop-if\\W+never");

  private CompletedRuns() {}

  /** The run that was stopped to protect other clients; empty if there is none. */
  public static Optional<RunResult> stoppedRun(BenchResult result) {
    if (result.kind() != ResultKind.RUN) {
      return Optional.empty();
    }
    return Results.runs(result)
        .filter(run -> Results.has(run.findings(), Code.PROBE_LATENCY))
        .findFirst()
        .or(
            () ->
                Results.runs(result)
                    .max(Comparator.comparingInt(RunResult::position))
                    .filter(last -> reasonToStop(result, last).isPresent()));
  }

  /** Whether a run was stopped to protect other clients, also before the result was resumed. */
  public static boolean wasStopped(BenchResult result) {
    return !result.profile().stops().isEmpty() || stoppedRun(result).isPresent();
  }

  /** The finding that would stop the benchmark after this run; empty if there is none. */
  public static Optional<Finding> reasonToStop(BenchResult result, RunResult run) {
    boolean stopsOnElection = result.environment().existingCluster() && isGuarded(result.profile());
    List<Finding> findings = new RunEnding(run).otherFindings();
    return first(findings, Code.PROBE_LATENCY)
        .or(() -> first(findings, Code.LEADER_CHANGED).filter(any -> stopsOnElection));
  }

  private static Optional<Finding> first(List<Finding> findings, Code code) {
    return findings.stream().filter(finding -> finding.code() == code).findFirst();
  }

  /** An override takes precedence over the profile's text. */
  private static boolean isGuarded(BenchResult.ProfileSource profile) {
    String setting =
        profile.overrides().stream()
            .filter(override -> override.startsWith("stop-if="))
            .reduce((earlier, later) -> later)
            .orElse(profile.text());
    return !UNGUARDED.matcher(setting).find();
  }

  /** Whether the members compacted during a run. */
  public static boolean compacted(RunResult run) {
    return run.observations().filter(seen -> DatabaseChecks.compacted(seen.members())).isPresent();
  }

  /** The test that has valid runs besides the stopped one, with only those; otherwise empty. */
  public static Optional<ScenarioResult> shortenedTest(BenchResult result) {
    return stoppedRun(result)
        .flatMap(
            stopped ->
                result.scenarios().stream()
                    .filter(row -> !row.scenario().partOfAnother() && has(row, stopped))
                    .findFirst()
                    .map(
                        row ->
                            withErrorsOf(row, JUDGE.judge(row.scenario(), others(row, stopped)))))
        .filter(row -> row.measuredAnything() && row.verdict().valid());
  }

  /** The result with its {@link #shortenedTest}, or else as it is. Its status is unchanged. */
  public static BenchResult of(BenchResult result) {
    Optional<ScenarioResult> shortened = shortenedTest(result);
    if (shortened.isEmpty()) {
      return result;
    }
    RunResult stopped = stoppedRun(result).orElseThrow();
    return result.withScenarios(
        result.scenarios().stream()
            .map(row -> has(row, stopped) ? without(stopped, row, shortened.get()) : row)
            .toList());
  }

  /** The comparison of these results, with each {@link #shortenedTest}. */
  public static Comparison of(Comparison comparison, List<BenchResult> results) {
    if (results.stream().allMatch(result -> stoppedRun(result).isEmpty())) {
      return comparison;
    }
    List<BenchResult> completed = results.stream().map(CompletedRuns::of).toList();
    return new Comparison(
        comparison.key(),
        comparison.values(),
        comparison.groups().stream()
            .map(
                group ->
                    new Comparison.Group(
                        group.label(),
                        group.rows().stream()
                            .map(row -> from(completed.get(row.source()), row))
                            .toList()))
            .toList());
  }

  private static Comparison.Row from(BenchResult completed, Comparison.Row row) {
    ScenarioResult test =
        completed.scenarios().stream()
            .filter(one -> !one.runs().isEmpty() && one.scenario().equals(row.result().scenario()))
            .findFirst()
            .orElse(row.result());
    return row.with(test);
  }

  private static ScenarioResult without(
      RunResult stopped, ScenarioResult row, ScenarioResult whole) {
    return row.scenario().partOfAnother()
        ? withErrorsOf(row, JUDGE.judgePart(row.scenario(), others(row, stopped), whole))
        : whole;
  }

  /** The parts of a test have their own runs, with the same number and start. */
  private static boolean has(ScenarioResult row, RunResult stopped) {
    return others(row, stopped).size() < row.runs().size();
  }

  private static List<RunResult> others(ScenarioResult row, RunResult stopped) {
    return row.runs().stream()
        .filter(run -> run.run() != stopped.run() || !run.startedAt().equals(stopped.startedAt()))
        .toList();
  }

  private static ScenarioResult withErrorsOf(ScenarioResult stored, ScenarioResult judged) {
    List<Finding> findings =
        Stream.concat(
                judged.verdict().findings().stream().filter(finding -> !isOfErrors(finding)),
                stored.verdict().findings().stream()
                    .filter(finding -> isOfErrors(finding) && judged.errors() > 0))
            .toList();
    return new ScenarioResult(
        judged.scenario(),
        judged.runs(),
        new Verdict(findings, judged.verdict().withheld()),
        judged.cause(),
        null,
        null);
  }

  private static boolean isOfErrors(Finding finding) {
    return finding.code() == Code.ERRORS || finding.code() == Code.SOME_ERRORS;
  }
}
