package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.util.ChangeFormat;

/**
 * The decision on two variants that were loaded at the same time. It omits throughput, because the
 * variants competed for CPUs.
 *
 * @param names the names of the baseline and of the other variant
 * @param results their results, all of whose tests the decision covers
 * @param tests names the tests of these results
 */
public record SideBySideView(
    List<String> names, List<BenchResult> results, GateAnswer answer, GatedResults tests) {

  public SideBySideView(List<String> names, List<BenchResult> results, GateAnswer answer) {
    this(names, results, answer, new GatedResults(results.get(0), results.get(1)));
  }

  /** The metrics that a pair is checked for by default, which have headings of their own. */
  private static final List<Metric> SUMMARIZED =
      List.of(Metrics.CPU, Metrics.LATENCY_P50, Metrics.MEMORY_RESIDENT);

  /** The document has no title, so that the decision comes first. */
  public Document document() {
    GateReport decision = answer.report();
    List<Block> blocks = new ArrayList<>();
    blocks.add(new Block.Prose(GateSentences.decision(answer)));
    blocks.addAll(GateView.targets(answer));
    blocks.add(new Block.Group(title(), List.of(table())));
    blocks.addAll(notes());
    blocks.addAll(ExplanationText.summary(decision, this::name));
    if (decision.verdict() == GateVerdict.INCONCLUSIVE) {
      blocks.add(new Block.Prose(advice()));
    }
    GateSentences.actions(decision).forEach(text -> blocks.add(new Block.Prose(text)));
    return Document.of("", blocks);
  }

  /** Every check that failed, once, among the others. */
  List<Block> checks() {
    return Stream.concat(Stream.of(table()), notes().stream()).toList();
  }

  private List<Block> notes() {
    return answer.report().verdict() == GateVerdict.REGRESSION
        ? GateView.failedErrorRates(answer.report(), this::name)
        : List.of(new Block.Prose(legend()));
  }

  private String title() {
    return names.get(1)
        + " compared with "
        + names.get(0)
        + ", "
        + Units.count(runs(), "run")
        + " each";
  }

  private int runs() {
    return results.get(1).scenarios().get(0).runCount();
  }

  private Table table() {
    List<Table.Body> bodies =
        new ArrayList<>(
            List.of(
                body("CPU time per request", figures(Metrics.CPU)),
                body("Median latency", figures(Metrics.LATENCY_P50)),
                memory()));
    Metrics.all().stream()
        .filter(metric -> !SUMMARIZED.contains(metric))
        .forEach(metric -> bodies.add(body(RowWords.capitalized(metric.title()), figures(metric))));
    bodies.removeIf(body -> body.lines().isEmpty());
    List<Head> heads =
        List.of(
            Head.text(""),
            Head.figures("change"),
            Head.figures("95% interval"),
            Head.figures("limit"),
            Head.figures("detects"),
            Head.text(""));
    return new Table("", "", heads, bodies);
  }

  /** The worst test stands for all, unless several failed. */
  private Table.Body memory() {
    List<GatedFigure> all = figures(Metrics.MEMORY_RESIDENT);
    List<GatedFigure> failed =
        all.stream().filter(figure -> figure.verdict() == GateVerdict.REGRESSION).toList();
    return body(
        "Resident memory, worst of " + Units.count(all.size(), "test"),
        failed.size() > 1 ? failed : all.stream().max(severity()).stream().toList());
  }

  private static Comparator<GatedFigure> severity() {
    return Comparator.comparing((GatedFigure figure) -> figure.verdict() == GateVerdict.REGRESSION)
        .thenComparing(figure -> figure.verdict() == GateVerdict.INCONCLUSIVE)
        .thenComparingDouble(figure -> figure.candidate().estimate().ratio());
  }

  private List<GatedFigure> figures(Metric metric) {
    return answer.report().figures().stream()
        .filter(figure -> figure.candidate().difference().metric().equals(metric))
        .toList();
  }

  private Table.Body body(String label, List<GatedFigure> figures) {
    return new Table.Body(label, figures.stream().map(this::line).toList());
  }

  private Table.Line line(GatedFigure figure) {
    Candidate candidate = figure.candidate();

    RatioEstimate estimate = candidate.estimate();
    ChangeFormat change =
        new ChangeFormat(
            estimate.ratio(),
            estimate.interval95().map(Interval::low).orElse(Double.NaN),
            estimate.interval95().map(Interval::high).orElse(Double.NaN));
    Cell verdict =
        switch (figure.verdict()) {
          case REGRESSION -> new Cell("worse", "", Tone.BAD);
          case IMPROVEMENT -> new Cell("better", "", Tone.GOOD);
          case INCONCLUSIVE -> Cell.of("inconclusive");
          case PASS -> isCoarse(figure) ? Cell.of("coarse") : Cell.EMPTY;
        };
    return new Table.Line(
        false,
        List.of(
            Cell.of("  " + name(candidate.row())),
            Cell.of(change.fineChange()),
            Cell.of(change.fineInterval()),
            Cell.of(GateCells.percent(candidate.tolerance())),
            Cell.of(figure.visible().map(SideBySideView::detectable).orElse("")),
            verdict));
  }

  /** Whether it passed although its interval includes the limit. */
  private static boolean isCoarse(GatedFigure figure) {
    Candidate candidate = figure.candidate();
    return figure.verdict() == GateVerdict.PASS
        && candidate
            .estimate()
            .interval95()
            .filter(of -> of.high() > candidate.ratioLimit())
            .isPresent();
  }

  /** With very few runs, the figure is astronomical. */
  private static String detectable(double change) {
    return change > 1 ? ">100%" : Units.share(change);
  }

  private String legend() {
    return "Each test had an 80% chance to find a change of the size under \"detects\"."
        + (answer.report().figures().stream().anyMatch(SideBySideView::isCoarse)
            ? " A coarse test found no change, but cannot rule out one above its limit."
            : "");
  }

  private String name(GatedRow gated) {
    return tests.name(gated);
  }

  /**
   * Names only the settings in which a test differs from the first, the key space as a last resort.
   */
  static Function<ScenarioResult, String> namesIn(List<ScenarioResult> rows) {
    RowWords ofAll = RowWords.of(rows, Set.of());
    return row -> name(row, rows.get(0), ofAll);
  }

  private static String name(ScenarioResult row, ScenarioResult first, RowWords ofAll) {
    Set<ScenarioKey> same = EnumSet.allOf(ScenarioKey.class);
    same.removeIf(key -> !row.key(key).equals(first.key(key)));
    if (same.size() < ScenarioKey.values().length - 1) {
      same.add(ScenarioKey.KEY_SPACE);
    }
    RowWords words = RowWords.of(List.of(first, row), same);
    String load = same.contains(ScenarioKey.CLIENTS) ? "" : ofAll.loadAlone(row);
    return Stream.of(RowWords.capitalized(RowWords.operation(row)), words.details(row), load)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private String advice() {
    return "Inconclusive: a loss above the limit is neither shown nor ruled out. For a decision, use "
        + results
            .get(1)
            .profile()
            .runGoal()
            .map(goal -> "--max-time " + (2 * goal.maxTime().toMinutes() + 2) + "m")
            .orElse("--runs " + 2 * runs())
        + ".";
  }
}
