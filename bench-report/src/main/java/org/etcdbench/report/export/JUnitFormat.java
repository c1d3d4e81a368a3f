package org.etcdbench.report.export;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.view.detail.EnvironmentFacts;
import org.etcdbench.report.view.detail.FindingNotes;
import org.etcdbench.report.write.JUnitXml;

/**
 * Writes JUnit XML for CI servers such as Jenkins and GitLab. One case checks that the result is
 * complete, and each scenario has a case that fails if it is invalid or is an imported check that
 * failed. Performance is judged only by targets. Case names are stable across results.
 */
public final class JUnitFormat {
  private static final Pattern NOT_IN_CLASSES = Pattern.compile("[^A-Za-z0-9_-]");

  private JUnitFormat() {}

  public static void write(BenchResult result, Appendable out) throws IOException {

    String profile = result.profile().name();
    String className = className("etcd-bench.", profile);
    RowLabels shortLabels = RowLabels.of(result.scenarios(), Set.of());
    List<JUnitXml.Case> cases = new ArrayList<>();
    cases.add(completeness(result, className));
    cases.add(sufficiency(result, className));
    RowLabels labels = RowLabels.ofAllKeys();
    for (ScenarioResult row : result.scenarios()) {
      cases.add(
          new JUnitXml.Case(
              className,
              labels.of(row),
              loaded(row),
              outcome(row, shortLabels),
              !row.measuredAnything() ? Map.of() : RowFigures.of(row).texts()));
    }
    cases.addAll(TargetCases.of(className, Targets.of(result)));
    Duration time = Duration.between(result.startedAt(), result.endedAt());
    new JUnitXml("etcd-bench " + profile, result.startedAt(), time, properties(result), cases)
        .write(out);
  }

  /** The class name of a profile's test cases, with unsafe characters replaced. */
  public static String className(String prefix, String profile) {
    return prefix + NOT_IN_CLASSES.matcher(profile).replaceAll("_");
  }

  private static Map<String, String> properties(BenchResult result) {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("Result", result.id());
    properties.putAll(new EnvironmentFacts(result).facts());
    return properties;
  }

  /** Prevents a run that stopped after its first scenarios from passing. */
  private static JUnitXml.Case completeness(BenchResult result, String className) {
    Optional<String> lack = FindingNotes.whyIncomplete(result);
    JUnitXml.Outcome outcome =
        lack.isEmpty()
            ? new JUnitXml.Outcome.Passed()
            : new JUnitXml.Outcome.Failed(result.status().name(), lack.get(), lack.get());
    return new JUnitXml.Case(className, "the result is complete", Duration.ZERO, outcome, Map.of());
  }

  /** A case that is skipped if there are too few runs to base a decision on. */
  private static JUnitXml.Case sufficiency(BenchResult result, String className) {
    Standing standing = Summary.of(result).standing();
    JUnitXml.Outcome outcome =
        switch (standing.badge()) {
          case RESULT -> new JUnitXml.Outcome.Passed();
          case PRELIMINARY ->
              new JUnitXml.Outcome.Skipped(
                  "PRELIMINARY: "
                      + standing.reason()
                      + (standing.command().isEmpty()
                          ? ""
                          : " For a reliable result, run: " + standing.command()));
          case PARTIAL, INVALID ->
              new JUnitXml.Outcome.Skipped(standing.badge() + ": " + standing.reason());
        };
    return new JUnitXml.Case(
        className, "there are enough runs for a decision", Duration.ZERO, outcome, Map.of());
  }

  private static JUnitXml.Outcome outcome(ScenarioResult row, RowLabels labels) {
    if (!row.verdict().valid()) {
      String first =
          row.verdict().findings().stream()
              .filter(Finding::invalidates)
              .findFirst()
              .map(Finding::message)
              .orElse("");
      return new JUnitXml.Outcome.Failed(row.verdict().label(), first, reasons(row, labels));
    }
    for (Finding finding : row.verdict().findings()) {
      if (finding.code() == Finding.Code.CHECK_FAILED) {
        return new JUnitXml.Outcome.Failed(finding.code().name(), finding.message(), text(finding));
      }
    }
    return !row.measuredAnything()
        ? new JUnitXml.Outcome.Skipped("nothing was measured")
        : new JUnitXml.Outcome.Passed();
  }

  /** How long the load ran in all runs, warm-up included. */
  private static Duration loaded(ScenarioResult row) {
    return Duration.ofNanos(
        row.runs().stream()
            .flatMap(run -> run.iterations().stream())
            .mapToLong(IterationResult::windowNs)
            .sum());
  }

  /** The findings that invalidate a row, one per line, with the runs that they come from. */
  private static String reasons(ScenarioResult row, RowLabels labels) {
    List<String> lines = new ArrayList<>(List.of("INVALID " + labels.of(row)));
    for (RunResult run : row.runs()) {
      run.findings().stream()
          .filter(Finding::invalidates)
          .forEach(finding -> lines.add("run " + run.run() + ": " + text(finding)));
    }
    Set<Finding> ofRuns = FindingNotes.ofRuns(row);
    row.verdict().findings().stream()
        .filter(finding -> finding.invalidates() && !ofRuns.contains(finding))
        .forEach(finding -> lines.add(text(finding)));
    return String.join("\n  ", lines);
  }

  private static String text(Finding finding) {
    return finding.code() + ": " + FindingNotes.message(finding);
  }
}
