package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.util.Texts;
import org.etcdbench.report.view.TargetNotes;

/** A gate decision. The document has no title, because scripts read the verdict in line one. */
public final class GateView {
  private static final int MAX_SUMMARY_TESTS = 8;

  private static final List<Head> HEADS =
      List.of(
          Head.text("metric"),
          Head.figures("baseline"),
          Head.figures("now"),
          Head.figures("ratio"),
          Head.figures("95% CI"),
          Head.figures("pairwise"),
          Head.figures("p"),
          Head.text("verdict"));
  private static final List<Integer> ALL_COLUMNS =
      IntStream.range(0, HEADS.size()).boxed().toList();
  private static final List<Integer> FAILURE_COLUMNS = List.of(0, 1, 2, 3, 4, 7);
  private static final List<Integer> SUMMARY_COLUMNS = List.of(0, 1, 2, 3, 7);

  private static final String ROBUST_RATIO =
      "Each ratio is a robust estimate from the individual runs, not now / baseline.";

  /**
   * One line of the table.
   *
   * @param notQuotient whether dividing its two figures does not give its ratio
   */
  private record Check(GateVerdict verdict, List<String> cells, boolean notQuotient) {
    boolean failed() {
      return verdict == GateVerdict.REGRESSION;
    }

    boolean inconclusive() {
      return verdict == GateVerdict.INCONCLUSIVE;
    }
  }

  private record Test(String label, List<Check> checks) {}

  private GateView() {}

  /** Builds the document. A result that fails the job is never described as normal. */
  public static Document of(GateAnswer answer) {
    GateReport report = answer.report();
    Optional<NormalResult> normal = NormalResult.of(report);
    Optional<NormalResult> accepted =
        normal.filter(any -> answer.outcome() == GateAnswer.Outcome.PASSED);
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        new Block.Facts(
            List.of(
                accepted
                    .map(NormalResult::verdict)
                    .orElseGet(() -> GateSentences.verdict(answer)))));
    blocks.addAll(targets(answer));
    accepted
        .map(NormalResult::limiting)
        .or(() -> Suspicion.of(report).flatMap(Suspicion::figure))
        .or(() -> mostUnusual(report))
        .map(UsualRanges::sentence)
        .map(Block.Prose::new)
        .ifPresent(blocks::add);
    blocks.add(new Block.Prose(GateSentences.compared(report)));
    blocks.add(new Block.Prose(accepted.isPresent() ? "" : GateSentences.detectable(report)));
    blocks.add(
        new Block.Fitted(
            List.of(table(tests(report, check -> true), ALL_COLUMNS)),
            MAX_SUMMARY_TESTS,
            variant ->
                accepted
                    .map(result -> result.table(MAX_SUMMARY_TESTS - variant))
                    .orElseGet(() -> problems(report, MAX_SUMMARY_TESTS - variant))));
    normal.map(NormalResult::tolerances).ifPresent(blocks::addAll);
    blocks.addAll(ExplanationText.summary(report, GatedRow::label));
    GateSentences.actions(report).forEach(action -> blocks.add(new Block.Prose(action)));
    blocks.add(new Block.Prose(GateSentences.moreRuns(report)));
    return Document.of("", blocks).plus(() -> sections(report));
  }

  /** What follows the decision line of a result that has targets. */
  public static List<Block> targets(GateAnswer answer) {
    return answer.targets().objectives().isEmpty()
        ? List.of()
        : List.of(
            TargetNotes.of(answer.targets()), new Block.Prose(GateSentences.comparison(answer)));
  }

  /** The figure that most keeps an inconclusive result from being normal. */
  private static Optional<GatedFigure> mostUnusual(GateReport report) {
    if (report.verdict() != GateVerdict.INCONCLUSIVE) {
      return Optional.empty();
    }
    return report.figures().stream()
        .filter(
            figure -> figure.verdict() == GateVerdict.INCONCLUSIVE && figure.visible().isPresent())
        .filter(UsualRanges::exceeded)
        .max(Comparator.comparingDouble(UsualRanges::distance));
  }

  private static List<Section> sections(GateReport report) {
    List<Section> sections = new ArrayList<>();
    if (report.explanations().size() > 1) {
      List<String> changes =
          report.explanations().stream()
              .map(one -> one.row().label() + ": " + ExplanationText.of(one))
              .toList();
      sections.add(
          new Section("changes", "What else changed", "", List.of(new Block.Items(changes))));
    }
    List<Block> legend = List.of(new Block.Items(GateSentences.legend(report)));
    sections.add(new Section("method", "Method", "", legend));
    return sections;
  }

  public static Document of(GateRefusal refusal) {
    String word =
        refusal.kind() == GateRefusal.Kind.TARGET_MISSED
            ? GateSentences.TARGET_MISSED
            : "NOT DECIDED";
    Block verdict = new Block.Facts(List.of(new Block.Fact(word, refusal.what())));
    return Document.of("", List.of(verdict, new Block.Items(refusal.reasons())));
  }

  /** The title that distinguishes a gate's section in a CI job summary. */
  public static String sectionTitle(String profile) {
    return "etcd-bench gate: " + profile;
  }

  /** A short table of the failed checks, or else of the inconclusive ones; empty if all passed. */
  public static List<Block> problems(GateReport report) {
    return problems(report, MAX_SUMMARY_TESTS);
  }

  private static List<Block> problems(GateReport report, int maxTests) {
    boolean failed = report.verdict() == GateVerdict.REGRESSION;
    List<Test> tests = tests(report, failed ? Check::failed : Check::inconclusive);
    if (tests.isEmpty()) {
      return List.of();
    }
    int omitted = tests.size() - maxTests;
    long inconclusive = failed ? report.count(GateVerdict.INCONCLUSIVE) : 0;
    return List.of(
        table(tests.stream().limit(maxTests).toList(), failed ? FAILURE_COLUMNS : SUMMARY_COLUMNS),
        new Block.Prose(
            Texts.join(
                " ",
                omitted > 0 ? Block.Fitted.omitted(omitted, "test") : "",
                inconclusive > 0
                    ? "Inconclusive: " + Units.count(inconclusive, "other metric") + "."
                    : "")));
  }

  private static List<Test> tests(GateReport report, Predicate<Check> shown) {
    GateCells cells = new GateCells(report);
    List<Test> tests = new ArrayList<>();
    for (GatedErrors errors : report.errors()) {
      Stream<Check> metrics =
          report.figures().stream()
              .filter(figure -> figure.candidate().row().equals(errors.row()))
              .map(
                  figure ->
                      new Check(figure.verdict(), cells.row(figure), !cells.isQuotient(figure)));
      Check errorRate = new Check(errors.verdict(), GateCells.errorRow(errors), false);
      List<Check> checks = Stream.concat(metrics, Stream.of(errorRate)).filter(shown).toList();
      if (!checks.isEmpty()) {
        tests.add(new Test(errors.row().label(), checks));
      }
    }
    return tests;
  }

  private static Table table(List<Test> tests, List<Integer> columns) {
    List<Table.Body> bodies = new ArrayList<>();
    for (Test test : tests) {
      List<Table.Line> lines = test.checks().stream().map(check -> line(check, columns)).toList();
      bodies.add(new Table.Body(test.label(), lines));
    }
    boolean robust =
        tests.stream().flatMap(test -> test.checks().stream()).anyMatch(Check::notQuotient);
    return new Table(
        "", robust ? ROBUST_RATIO : "", columns.stream().map(HEADS::get).toList(), bodies);
  }

  private static Table.Line line(Check check, List<Integer> columns) {
    Tone tone = check.failed() ? Tone.BAD : Tone.NEUTRAL;
    return new Table.Line(
        false,
        columns.stream()
            .map(column -> (column == 0 ? "  " : "") + check.cells().get(column))
            .map(text -> new Table.Cell(text, "", tone))
            .toList());
  }
}
