package org.etcdbench.report.gate;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.report.export.JUnitFormat;
import org.etcdbench.report.export.TargetCases;
import org.etcdbench.report.gate.GateCells.Row;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.write.JUnitXml;

/**
 * Writes a gate decision as JUnit XML. The first case has an error if the results are not
 * comparable, or the gate is undecided. Each metric then has a case, which fails on a regression
 * and is skipped if it is inconclusive or was not checked. The targets come last.
 */
public final class GateJUnit {
  private static final String DECIDED = "the result can be compared with the baseline";

  private GateJUnit() {}

  /** Writes the decision on a result that started at {@code startedAt}. */
  public static void write(GateAnswer answer, Instant startedAt, Appendable out)
      throws IOException {
    GateReport report = answer.report();
    String className = className(report.profile());
    List<JUnitXml.Case> cases = new ArrayList<>();
    cases.add(
        decided(
            className,
            answer.outcome() == GateAnswer.Outcome.UNDECIDED
                ? new JUnitXml.Outcome.Erred(
                    "INCONCLUSIVE",
                    GateSentences.decision(answer),
                    String.join("\n", GateSentences.actions(report)))
                : new JUnitXml.Outcome.Passed()));
    GateCells table = new GateCells(report);
    Map<GatedRow, List<GateExplanation>> explanations =
        Groups.by(report.explanations(), GateExplanation::row);
    for (GatedFigure figure : report.figures()) {
      Row cells = table.row(figure);
      String name =
          figure.candidate().row().lasting()
              + " "
              + figure.candidate().difference().metric().name();
      cases.add(
          testCase(
              className,
              name,
              outcome(explanations, figure, cells),
              properties(cells, GateCells.throttled(figure))));
    }
    Set<String> unchecked = Set.copyOf(report.unchecked());
    Function<GatedRow, List<Metric>> skipped = report.skipped();
    for (GatedErrors errors : report.errors()) {
      String name = errors.row().lasting() + " errors";
      Row cells = GateCells.errorRow(errors);
      JUnitXml.Outcome outcome = outcome(cells, errors.verdict(), "ERRORS", "");
      cases.add(testCase(className, name, outcome, properties(cells, false)));
      cases.addAll(notChecked(className, errors.row(), unchecked, skipped.apply(errors.row())));
    }
    for (String test : report.notGated()) {
      cases.add(skipped(className, test, "not checked: missing from the baseline"));
    }
    cases.addAll(TargetCases.of(className, answer.targets()));
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("Result", report.result());
    properties.put("Baseline", report.baseline());
    Suspicion.of(report).ifPresent(any -> properties.put("Suspicious", "true"));
    suite(report.profile(), startedAt, properties, cases).write(out);
  }

  /** A skipped case for each metric that was not checked, and for the test if none was. */
  private static List<JUnitXml.Case> notChecked(
      String className, GatedRow row, Set<String> unchecked, List<Metric> skipped) {
    List<JUnitXml.Case> cases = new ArrayList<>();
    if (unchecked.contains(row.label())) {
      cases.add(skipped(className, row.lasting(), "not checked: " + GateSentences.NO_METRIC));
    }
    for (Metric metric : skipped) {
      String name = row.lasting() + " " + metric.name();
      cases.add(skipped(className, name, "not checked: " + GateSentences.whySkipped(metric)));
    }
    for (Metric metric : row.withheld()) {
      String name = row.lasting() + " " + metric.name();
      cases.add(skipped(className, name, "withheld because of load generator delays"));
    }
    return cases;
  }

  private static JUnitXml.Case skipped(String className, String name, String reason) {
    return testCase(className, name, new JUnitXml.Outcome.Skipped(reason), Map.of());
  }

  /** Writes a refusal as a single test case, which has an error unless it missed a target. */
  public static void write(GateRefusal refusal, Instant startedAt, Appendable out)
      throws IOException {
    String reasons = String.join("\n", refusal.reasons());
    JUnitXml.Outcome error =
        refusal.kind() == GateRefusal.Kind.TARGET_MISSED
            ? new JUnitXml.Outcome.Failed(refusal.kind().name(), refusal.what(), reasons)
            : new JUnitXml.Outcome.Erred(refusal.kind().name(), refusal.what(), reasons);
    suite(
            refusal.profile(),
            startedAt,
            Map.of("Result", refusal.result()),
            List.of(decided(className(refusal.profile()), error)))
        .write(out);
  }

  private static String className(String profile) {
    return JUnitFormat.className("etcd-bench.gate.", profile);
  }

  private static JUnitXml suite(
      String profile,
      Instant startedAt,
      Map<String, String> properties,
      List<JUnitXml.Case> cases) {
    return new JUnitXml("etcd-bench gate " + profile, startedAt, Duration.ZERO, properties, cases);
  }

  private static JUnitXml.Case decided(String className, JUnitXml.Outcome outcome) {
    return testCase(className, DECIDED, outcome, Map.of());
  }

  private static JUnitXml.Case testCase(
      String className, String name, JUnitXml.Outcome outcome, Map<String, String> properties) {
    return new JUnitXml.Case(className, name, Duration.ZERO, outcome, properties);
  }

  /** Tools rely on these names. */
  private static Map<String, String> properties(Row cells, boolean throttled) {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("baseline", cells.baseline());
    properties.put("now", cells.now());
    properties.put("ratio", cells.ratio());
    properties.put("95% CI", cells.interval());
    properties.put("pairs", cells.effect());
    properties.put("p", cells.p());
    properties.put("verdict", cells.verdict());
    properties.values().removeIf(String::isEmpty);
    if (throttled) {
      properties.put("latency_throttled", "true");
    }
    return properties;
  }

  private static JUnitXml.Outcome outcome(
      Map<GatedRow, List<GateExplanation>> explanations, GatedFigure figure, Row cells) {
    Optional<String> explanation =
        explanations.getOrDefault(figure.candidate().row(), List.of()).stream()
            .filter(ExplanationText::informs)
            .map(one -> "; " + ExplanationText.of(one))
            .findFirst();
    Optional<String> addition =
        figure.verdict() == GateVerdict.REGRESSION
            ? explanation
            : figure.runsNeeded().map(GateJUnit::advice);
    return outcome(cells, figure.verdict(), "REGRESSION", addition.orElse(""));
  }

  private static JUnitXml.Outcome outcome(
      Row cells, GateVerdict verdict, String failure, String addition) {
    String message = cells.verdict();
    String text =
        cells.baseline()
            + " before, "
            + cells.now()
            + " now "
            + cells.ratio()
            + " "
            + cells.interval();
    return switch (verdict) {
      case PASS, IMPROVEMENT -> new JUnitXml.Outcome.Passed();
      case INCONCLUSIVE -> new JUnitXml.Outcome.Skipped(message + ": " + text.strip() + addition);
      case REGRESSION -> new JUnitXml.Outcome.Failed(failure, message, text.strip() + addition);
    };
  }

  /** Explains the run count in the verdict, because JUnit output has no footnotes. */
  private static String advice(RunsAdvice needed) {
    if (needed.tooMany()) {
      return "; more than " + RunsAdvice.MOST + " runs per side would be needed";
    }
    return needed.leastOnly()
        ? "; run-to-run variation is unknown"
        : "; that many runs per side give an 80% chance of detecting a difference as large as the tolerance";
  }
}
