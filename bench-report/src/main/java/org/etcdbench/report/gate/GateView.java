package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.gate.GateCells.Row;
import org.etcdbench.report.trend.LatestDecision;
import org.etcdbench.report.util.Texts;
import org.etcdbench.report.view.TargetNotes;

/** A gate decision. The document has no title, because scripts read the verdict in line one. */
public final class GateView {
  private static final int MAX_SUMMARY_TESTS = 8;

  private static final Column METRIC = new Column(Head.text("metric"), row -> "  " + row.metric());
  private static final Column BASELINE = new Column(Head.figures("baseline"), Row::baseline);
  private static final Column NOW = new Column(Head.figures("now"), Row::now);
  private static final Column RATIO = new Column(Head.figures("ratio"), Row::ratio);
  private static final Column INTERVAL = new Column(Head.figures("95% CI"), Row::interval);
  private static final Column EFFECT = new Column(Head.figures("pairwise"), Row::effect);
  private static final Column P = new Column(Head.figures("p"), Row::p);
  private static final Column VERDICT = new Column(Head.text("verdict"), Row::verdict);
  private static final List<Column> ALL_COLUMNS =
      List.of(METRIC, BASELINE, NOW, RATIO, INTERVAL, EFFECT, P, VERDICT);
  private static final List<Column> FAILURE_COLUMNS =
      List.of(METRIC, BASELINE, NOW, RATIO, INTERVAL, VERDICT);
  private static final List<Column> SUMMARY_COLUMNS =
      List.of(METRIC, BASELINE, NOW, RATIO, VERDICT);

  private static final String ROBUST_RATIO =
      "Each ratio is a robust estimate from the individual runs, not now / baseline.";

  /**
   * One line of the table.
   *
   * @param notQuotient whether dividing its two figures does not give its ratio
   */
  private record Check(GateVerdict verdict, Row cells, boolean notQuotient) {
    boolean failed() {
      return verdict == GateVerdict.REGRESSION;
    }

    boolean inconclusive() {
      return verdict == GateVerdict.INCONCLUSIVE;
    }
  }

  private record Column(Head head, Function<Row, String> cell) {}

  private record Test(String label, List<Check> checks) {}

  private GateView() {}

  /** Builds the document with the labels of the tests, which {@code --rows} matches. */
  public static Document of(GateAnswer answer) {
    return document(
        answer, List.of(), GatedRow::label, maxTests -> checks(answer, GatedRow::label, maxTests));
  }

  /** Builds the document with the builds, and with names for people in its summary. */
  public static Document of(GateAnswer answer, GatedResults results) {
    return document(
        answer,
        results.builds(answer.report()),
        results::name,
        maxTests -> checks(answer, results, maxTests));
  }

  /**
   * Also says how to accept a loss, if a metric is worse than the baseline of a folder.
   *
   * @param howToAccept gives a command or a call
   */
  public static Document of(GateAnswer answer, GatedResults results, Supplier<String> howToAccept) {
    Document decision = of(answer, results);
    if (!(answer.report().loss() instanceof LossStatus.Open)) {
      return decision;
    }
    List<Block> blocks = new ArrayList<>(decision.summary());
    blocks.add(
        new Block.Verbatim(
            "Every result fails until this loss ends. To accept it as the new baseline:",
            howToAccept.get()));
    return Document.of("", blocks).plus(decision.sections());
  }

  /** The same verdict, build, cause and failed checks, for the page of a trend. */
  public static LatestDecision forTrend(GateAnswer answer, GatedResults results) {
    GateReport report = answer.report();
    Block.Fact verdict = verdict(answer);
    List<String> sentences = new ArrayList<>(List.of(RowWords.capitalized(verdict.value())));
    sentences.add(buildSentence(results.build(report)));
    sentences.addAll(ExplanationText.sentences(report, results::name));
    sentences.removeIf(String::isEmpty);
    Tone tone =
        switch (answer.outcome()) {
          case PASSED -> Tone.GOOD;
          case UNDECIDED -> Tone.WARN;
          case FAILED -> Tone.BAD;
        };
    List<Block> evidence = new ArrayList<>();
    if (answer.outcome() == GateAnswer.Outcome.FAILED) {
      evidence.addAll(targets(answer));
      evidence.addAll(checks(answer, results, Integer.MAX_VALUE));
    }
    return new LatestDecision(
        report.result(),
        Block.Answer.of(tone, verdict.name(), sentences, decidedBy(report.result())),
        evidence,
        report.figures().stream()
            .filter(figure -> figure.verdict() == GateVerdict.REGRESSION)
            .map(GatedFigure::candidate)
            .map(
                one ->
                    LatestDecision.Regression.of(
                        results.row(one.row()).scenario(), one.difference().metric()))
            .collect(Collectors.toSet()));
  }

  /** Why the newest result of a trend cannot pass. */
  public static LatestDecision forTrend(GateRefusal refusal, BenchResult result) {
    List<String> sentences =
        Stream.of(RowWords.sentence(refusal.what()), buildSentence(GatedResults.identity(result)))
            .filter(text -> !text.isEmpty())
            .toList();
    return new LatestDecision(
        result.id(),
        Block.Answer.of(Tone.BAD, word(refusal), sentences, decidedBy(result.id())),
        List.of(new Block.Items(refusal.reasons())),
        Set.of());
  }

  private static String buildSentence(String build) {
    return build.isEmpty() ? "" : "Build: " + build + ".";
  }

  private static String decidedBy(String result) {
    return "This is the decision of gate on " + result + ", with its default options.";
  }

  /** A result that fails the job is never described as normal. */
  private static Optional<NormalResult> accepted(GateAnswer answer) {
    return NormalResult.of(answer.report())
        .filter(any -> answer.outcome() == GateAnswer.Outcome.PASSED);
  }

  private static Block.Fact verdict(GateAnswer answer) {
    return accepted(answer)
        .map(NormalResult::verdict)
        .orElseGet(() -> GateSentences.verdict(answer));
  }

  private static List<Block> checks(GateAnswer answer, GatedResults results, int maxTests) {
    return results
        .sideBySide(answer)
        .map(SideBySideView::checks)
        .orElseGet(() -> checks(answer, results::name, maxTests));
  }

  private static List<Block> checks(
      GateAnswer answer, Function<GatedRow, String> names, int maxTests) {
    return accepted(answer)
        .map(normal -> normal.table(maxTests, names))
        .orElseGet(() -> problems(answer.report(), names, maxTests));
  }

  /**
   * Builds the document.
   *
   * @param checks gives the summary's table for at most this many tests
   */
  private static Document document(
      GateAnswer answer,
      List<Block.Fact> builds,
      Function<GatedRow, String> names,
      IntFunction<List<Block>> checks) {
    GateReport report = answer.report();
    Optional<NormalResult> normal = NormalResult.of(report);
    Optional<NormalResult> accepted = accepted(answer);
    List<Block> blocks = new ArrayList<>();
    blocks.add(new Block.Facts(List.of(verdict(answer))));
    blocks.addAll(targets(answer));
    accepted
        .map(NormalResult::limiting)
        .or(() -> Suspicion.of(report).flatMap(Suspicion::figure))
        .or(() -> mostUnusual(report))
        .map(UsualRanges::sentence)
        .map(Block.Prose::new)
        .ifPresent(blocks::add);
    blocks.add(new Block.Facts(builds));
    blocks.add(new Block.Prose(GateSentences.compared(report)));
    blocks.add(new Block.Prose(accepted.isPresent() ? "" : GateSentences.detectable(report)));
    blocks.add(
        new Block.Fitted(
            List.of(table(tests(report, GatedRow::label, check -> true), ALL_COLUMNS)),
            MAX_SUMMARY_TESTS,
            variant -> checks.apply(MAX_SUMMARY_TESTS - variant)));
    normal.map(NormalResult::tolerances).ifPresent(blocks::addAll);
    blocks.addAll(ExplanationText.summary(report, names));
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
    Block verdict = new Block.Facts(List.of(new Block.Fact(word(refusal), refusal.what())));
    return Document.of("", List.of(verdict, new Block.Items(refusal.reasons())));
  }

  private static String word(GateRefusal refusal) {
    return refusal.kind() == GateRefusal.Kind.TARGET_MISSED
        ? GateSentences.TARGET_MISSED
        : "NOT DECIDED";
  }

  /** The title that distinguishes a gate's section in a CI job summary. */
  public static String sectionTitle(String profile) {
    return "etcd-bench gate: " + profile;
  }

  /** A short table of the failed checks, or else of the inconclusive ones; empty if all passed. */
  public static List<Block> problems(GateReport report) {
    return problems(report, GatedRow::label, MAX_SUMMARY_TESTS);
  }

  private static List<Block> problems(
      GateReport report, Function<GatedRow, String> names, int maxTests) {
    boolean failed = report.verdict() == GateVerdict.REGRESSION;
    List<Test> tests = tests(report, names, failed ? Check::failed : Check::inconclusive);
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

  /** A table of the tests with too many errors; empty if there are none. */
  static List<Block> failedErrorRates(GateReport report, Function<GatedRow, String> names) {
    List<Test> tests =
        report.errors().stream()
            .filter(errors -> errors.verdict() == GateVerdict.REGRESSION)
            .map(errors -> new Test(names.apply(errors.row()), List.of(errorRate(errors))))
            .toList();
    return tests.isEmpty() ? List.of() : List.of(table(tests, FAILURE_COLUMNS));
  }

  private static Check errorRate(GatedErrors errors) {
    return new Check(errors.verdict(), GateCells.errorRow(errors), false);
  }

  private static List<Test> tests(
      GateReport report, Function<GatedRow, String> names, Predicate<Check> shown) {
    GateCells cells = new GateCells(report);
    List<Test> tests = new ArrayList<>();
    Map<GatedRow, List<GatedFigure>> byRow = report.figuresByRow();
    for (GatedErrors errors : report.errors()) {
      Stream<Check> metrics =
          byRow.getOrDefault(errors.row(), List.of()).stream()
              .map(
                  figure ->
                      new Check(figure.verdict(), cells.row(figure), !cells.isQuotient(figure)));

      List<Check> checks =
          Stream.concat(metrics, Stream.of(errorRate(errors))).filter(shown).toList();
      if (!checks.isEmpty()) {
        tests.add(new Test(names.apply(errors.row()), checks));
      }
    }
    return tests;
  }

  private static Table table(List<Test> tests, List<Column> columns) {
    List<Table.Body> bodies = new ArrayList<>();
    for (Test test : tests) {
      List<Table.Line> lines = test.checks().stream().map(check -> line(check, columns)).toList();
      bodies.add(new Table.Body(test.label(), lines));
    }
    boolean robust =
        tests.stream().flatMap(test -> test.checks().stream()).anyMatch(Check::notQuotient);
    return new Table(
        "", robust ? ROBUST_RATIO : "", columns.stream().map(Column::head).toList(), bodies);
  }

  private static Table.Line line(Check check, List<Column> columns) {
    Tone tone = check.failed() ? Tone.BAD : Tone.NEUTRAL;
    return new Table.Line(
        false,
        columns.stream()
            .map(column -> new Table.Cell(column.cell().apply(check.cells()), "", tone))
            .toList());
  }
}
