package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.stats.Interval;

/**
 * A result that is inconclusive only because results vary by more than the tolerance. Every test
 * was checked, and no figure is unusually bad.
 *
 * @param limiting the figure that sets the slowdown which every test would detect
 */
record NormalResult(GateReport report, GatedFigure limiting) {
  /**
   * Four of five unchanged results pass a tolerance of this many half-widths of the 95% interval:
   * (1.96 + 0.84) / 1.96.
   */
  private static final double PASSING_HALF_WIDTHS = 1.43;

  private static final int TOLERANCE_STEP_PCT = 5;

  /** A larger tolerance would accept a doubling, which otherwise never passes. */
  private static final int MAX_SUGGESTED_PCT = 100;

  /** Empty for any other result. */
  static Optional<NormalResult> of(GateReport report) {
    List<GatedFigure> figures =
        report.figures().stream().filter(GatedFigure::showsSlowdown).toList();
    boolean checked =
        report.checkedEverything()
            && report.figures().stream()
                .allMatch(figure -> figure.usual().isPresent() && figure.visible().isPresent());
    if (report.verdict() != GateVerdict.INCONCLUSIVE
        || !checked
        || Suspicion.of(report).isPresent()
        || report.figures().stream().anyMatch(UsualRanges::exceeded)) {
      return Optional.empty();
    }
    return Sensitivity.bestOfEachTest(figures).stream()
        .max(Comparator.comparingDouble(Sensitivity::detectable))
        .map(figure -> new NormalResult(report, figure));
  }

  private static boolean isCost(GatedFigure figure) {
    return figure.candidate().difference().metric().cost().isPresent();
  }

  /** Fits 80 columns, because jobs print only the first line. */
  Block.Fact verdict() {
    return new Block.Fact(
        "INCONCLUSIVE",
        "no regression found; "
            + (isCost(limiting) ? "an increase of " : "a slowdown of ")
            + Units.share(Sensitivity.detectable(limiting))
            + " would be detected.");
  }

  /** The limiting figure, and then the inconclusive ones of at most this many tests. */
  List<Block> table(int maxTests, Function<GatedRow, String> names) {
    Stream<GatedFigure> inconclusive =
        report.figures().stream().filter(figure -> figure.verdict() == GateVerdict.INCONCLUSIVE);
    List<Table.Body> tests =
        Table.bodies(
            Stream.concat(Stream.of(limiting), inconclusive).distinct().toList(),
            figure -> names.apply(figure.candidate().row()),
            figure ->
                Table.Line.of(
                    "  " + GateCells.name(figure),
                    GateCells.value(figure),
                    UsualRanges.text(figure),
                    Units.share(Sensitivity.detectable(figure))));
    List<Head> heads =
        List.of(
            Head.text("metric"),
            Head.figures("now"),
            Head.figures("usual range"),
            Head.figures("can detect"));
    int omitted = tests.size() - maxTests;
    return List.of(
        new Table("", "", heads, tests.stream().limit(maxTests).toList()),
        new Block.Prose(omitted > 0 ? Block.Fitted.omitted(omitted, "test") : ""));
  }

  /** Names a tolerance for each metric in which even a result equal to the baseline cannot pass. */
  List<Block> tolerances() {
    Map<String, Integer> neededPct = new LinkedHashMap<>();
    for (GatedFigure figure : report.figures()) {
      Candidate candidate = figure.candidate();
      Interval interval = candidate.estimate().interval95().orElseThrow();
      double halfWidth = Math.sqrt(interval.high() / interval.low());
      if (halfWidth > 1 + candidate.tolerance()) {
        double worst = candidate.ratioLimit() < 1 ? 1 / interval.low() : interval.high();
        double pct =
            Units.PERCENT * (Math.max(worst, Math.pow(halfWidth, PASSING_HALF_WIDTHS)) - 1);
        neededPct.merge(
            candidate.difference().metric().name(),
            (int) (TOLERANCE_STEP_PCT * Math.ceil(pct / TOLERANCE_STEP_PCT)),
            Math::max);
      }
    }
    List<String> options = new ArrayList<>();
    List<String> tooNoisy = new ArrayList<>();
    neededPct.forEach(
        (metric, pct) -> {
          if (pct <= MAX_SUGGESTED_PCT) {
            options.add("--tolerance=" + metric + "=" + pct + "%");
          } else {
            tooNoisy.add(metric);
          }
        });
    return List.of(
        new Block.Prose(
            options.isEmpty()
                ? ""
                : "Results vary by more than the tolerance. To let most unchanged ones pass, use "
                    + String.join(" ", options)
                    + " if you can accept such a loss."),
        new Block.Prose(
            tooNoisy.isEmpty()
                ? ""
                : "No tolerance up to "
                    + MAX_SUGGESTED_PCT
                    + "% covers the variation of "
                    + Words.list(tooNoisy)
                    + ". Collect more results, or use longer runs."));
  }
}
