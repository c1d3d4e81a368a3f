package org.etcdbench.report.trend;

import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.MetricNames;
import org.etcdbench.report.util.ChangeFormat;
import org.etcdbench.report.write.Sparkline;

/** The table of the metrics that changed, each with its own history. */
final class FindingTable {
  private static final int SPARKLINE_POINTS = 24;

  private static final List<Head> HEADS =
      List.of(
          Head.text("metric"),
          Head.figures("before"),
          Head.figures("after"),
          Head.figures("change"),
          Head.text("history"));

  private FindingTable() {}

  /** The first tests with these findings; nothing if there are none. */
  static List<Block> of(TrendAnswer answer, List<TrendFinding> findings, int maxTests) {
    List<Table.Body> tests =
        Table.bodies(
            findings, one -> RowWords.capitalized(answer.nameOf(one.series())), FindingTable::line);
    int omitted = tests.size() - maxTests;
    return tests.isEmpty()
        ? List.of()
        : List.of(
            new Table("", "", HEADS, tests.stream().limit(maxTests).toList()),
            new Block.Prose(omitted > 0 ? Block.Fitted.omitted(omitted, "test") : ""));
  }

  private static Table.Line line(TrendFinding finding) {
    Metric metric = finding.series().metric();
    return new Table.Line(
        false,
        List.of(
            Table.Cell.of("  " + MetricNames.of(metric)),
            Table.Cell.of(TrendHistory.text(finding.series(), finding.before())),
            Table.Cell.of(TrendHistory.text(finding.series(), finding.after())),
            change(finding),
            Table.Cell.of(Sparkline.of(history(finding), SPARKLINE_POINTS))));
  }

  /** The size of a change, followed by {@code ?} while it awaits confirmation. */
  static Table.Cell change(TrendFinding finding) {
    String size = Units.signedPercent(finding.changePct(), finding.decimals());
    return switch (finding.badge()) {
      case WAIT -> Table.Cell.of(ChangeFormat.marked(size, false));
      case ACCEPTED -> Table.Cell.of(size);
      default -> new Table.Cell(size, "", finding.worse() ? Tone.BAD : Tone.GOOD);
    };
  }

  /**
   * The latest results. For an old change, it takes only some, so that a fifth of the line still
   * precedes the change.
   */
  private static double[] history(TrendFinding finding) {
    List<TrendPoint> points = finding.series().points();
    int last = points.size() - 1;
    int wanted = Math.max(SPARKLINE_POINTS, (points.size() - finding.index()) * 5 / 4);
    int first = Math.max(0, points.size() - wanted);
    int steps = Math.min(SPARKLINE_POINTS - 1, last - first);
    return IntStream.rangeClosed(0, steps)
        .mapToDouble(step -> points.get(first + step * (last - first) / Math.max(1, steps)).score())
        .toArray();
  }
}
