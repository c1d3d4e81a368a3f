package org.etcdbench.report.view;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ValueLabels;
import org.etcdbench.report.doc.ChangeCells;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.metric.MetricNames;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;
import org.etcdbench.report.util.ChangeFormat;
import org.etcdbench.report.util.ComparedFigures;

/** Labels and cells that the summary's tables and bars share. */
final class SummaryLabels {
  private static final int MAX_HEADING_WIDTH = 8;

  private SummaryLabels() {}

  static String key(Summary summary) {
    return summary.key().label().replace('_', ' ');
  }

  /** A value of the compared key, such as {@code 3 members}. */
  static String value(Summary summary, String value) {
    return ValueLabels.value(summary.key(), value);
  }

  /** A compared value as a column heading. Long values are numbered; see {@link #legend}. */
  static String heading(Summary summary, String value) {
    return summary.values().stream().allMatch(one -> one.length() <= MAX_HEADING_WIDTH)
        ? value
        : "#" + (summary.values().indexOf(value) + 1);
  }

  /** Explains numbered headings; empty if there are none. */
  static String legend(Summary summary) {
    return summary.values().stream()
        .filter(value -> !heading(summary, value).equals(value))
        .map(value -> heading(summary, value) + " is " + value + ".")
        .collect(Collectors.joining(" "));
  }

  /** Explains a change column that mixes throughput and latency; otherwise empty. */
  static String changeLegend(Summary summary) {
    return summary.tests().stream().map(TestRow::open).distinct().count() > 1
        ? "Changes are in requests/s, or in latency for tests at a fixed rate."
        : "";
  }

  /** The short name of the summary's latency metric, such as {@code p99}. */
  static String latency(Summary summary) {
    return MetricNames.of(summary.latency());
  }

  /**
   * The load of a test. The rates of a mix are computed, so they are rounded like measured rates.
   */
  static String load(Summary summary, TestRow test) {
    Figures first = test.figures().get(0);
    boolean oneMix =
        summary.tests().size() > 1 && summary.tests().stream().skip(1).allMatch(TestRow::part);
    boolean constantRate =
        test.times().isEmpty() && first.phases().isEmpty() && first.offeredPerSec() > 0;
    return (test.part() || oneMix) && constantRate && !test.load().isEmpty()
        ? Units.number(first.offeredPerSec()) + "/s"
        : test.load();
  }

  /** A figure, or a dash if it is unknown. */
  static Cell figure(String text) {
    return Cell.of(text.isEmpty() ? "-" : text);
  }

  /** Adds the quota's mark to a figure, if others of its test had no quota. */
  static String marked(TestRow test, Figures of, String figure) {
    boolean apart = test.partlyThrottled() && of.throttled() && !figure.isEmpty();
    return apart ? figure + " " + Mark.THROTTLED.symbol() : figure;
  }

  /** Explains a mark, which on single figures also concerns their throughput. */
  static String footnote(Summary summary, Mark mark) {
    boolean onFigures =
        mark == Mark.THROTTLED && summary.tests().stream().anyMatch(TestRow::partlyThrottled);
    return onFigures
        ? mark.symbol() + " Slowed by a CPU quota, unlike the unmarked figures."
        : mark.footnote();
  }

  /** A figure for one compared value, or the reason why it cannot be used. */
  static Cell validFigure(TestRow test, String value, Function<Figures, String> text) {
    return test.of(value)
        .map(one -> one.usable() ? figure(marked(test, one, text.apply(one))) : problem(one))
        .orElse(figure(""));
  }

  /** Why figures cannot be used, in one word. */
  static Cell problem(Figures figures) {
    String word = hasLatency(figures) ? figures.problem() : "invalid";
    return new Cell(figures.runs() == 0 ? "no data" : word, "", Tone.BAD);
  }

  /** Whether the latencies are what clients saw, as they are if a load only fell behind. */
  static boolean hasLatency(Figures figures) {
    return figures.usable() || figures.invalidatedBy().equals(List.of(Finding.Code.OVERLOADED));
  }

  /** Whether cluster sizes are compared. */
  static boolean comparesSizes(Summary summary) {
    return summary.compares()
        && summary.key().ofScenario().filter(ScenarioKey.MEMBERS::equals).isPresent();
  }

  /** The title that tells measurements from an estimate; empty if there is no estimate. */
  static String measuredTitle(Summary summary) {
    return title(summary, "Measured on this machine");
  }

  /** Like {@link #measuredTitle}, for a summary that has no room for a sentence on the contrast. */
  static String contrastingTitle(Summary summary) {
    return title(summary, "Measured on this machine, so changes differ");
  }

  private static String title(Summary summary, String subject) {
    if (EstimateTable.of(summary).isEmpty()) {
      return "";
    }
    return subject + " (" + runs(summary) + "; " + ChangeFormat.MARK + " marks possible noise)";
  }

  /** Such as {@code 2 runs} or {@code 2-5 runs}. */
  private static String runs(Summary summary) {
    IntSummaryStatistics runs =
        summary.tests().stream()
            .flatMap(test -> test.figures().stream())
            .mapToInt(Figures::runs)
            .filter(count -> count > 0)
            .summaryStatistics();
    return (runs.getMin() < runs.getMax() ? runs.getMin() + "-" : "")
        + Units.count(runs.getMax(), "run");
  }

  /** Whether a table has several changes, and each of them may be noise. */
  static boolean decidesNothing(List<Change> changes) {
    List<Change> known = changes.stream().filter(one -> one.kind() != Change.Kind.UNKNOWN).toList();
    return known.size() > 1 && known.stream().allMatch(Change::mayBeNoise);
  }

  /** The title of a table of measurements that {@link #decidesNothing}. */
  static String undecidedTitle(Summary summary) {
    return "Measured on this machine (all marked "
        + ChangeFormat.MARK
        + ": "
        + runs(summary)
        + " cannot rule out noise)";
  }

  /** Takes the place of a table of measurements that {@link #decidesNothing}. */
  static String undecidedTable(Summary summary) {
    return "The full report (--full) has the figures measured on this machine, where "
        + runs(summary)
        + " cannot tell any change from noise.";
  }

  /** Explains the mark of a change; empty if these changes lack it, or the title explains it. */
  static String uncertainLegend(Summary summary, Stream<Change> changes) {
    List<Change> all = changes.toList();
    if (EstimateTable.of(summary).isPresent()) {
      return "";
    }
    return decidesNothing(all)
        ? "Every change is marked "
            + ChangeFormat.MARK
            + " because "
            + runs(summary)
            + " cannot tell it from noise."
        : ChangeCells.legend(all.stream()).orElse("");
  }

  /** The latency in milliseconds. Tables of sizes also print its change for a closed load. */
  static String latencyText(Summary summary, TestRow test, Figures of) {
    int index = test.figures().indexOf(of);
    boolean checkable =
        comparesSizes(summary)
            && index >= 0
            && test.figures().stream().anyMatch(one -> one.latency().printedAsNumber());
    return checkable
        ? ComparedFigures.ms(test.figures().stream().mapToDouble(Figures::latencyMs).toArray())
            .get(index)
        : test.latencyText(of);
  }

  static Cell latencyCell(Summary summary, TestRow test, String value) {
    return figure(
        test.of(value)
            .filter(SummaryLabels::hasLatency)
            .map(one -> marked(test, one, latencyText(summary, test, one)))
            .orElse(""));
  }

  /** The change of a test. One that shared CPUs distort is not colored as good or bad. */
  static Cell changeCell(TestRow test, Change change) {
    return test.marks().contains(Mark.SHARED_CPUS)
        ? Cell.of(change.text())
        : ChangeCells.of(change);
  }
}
