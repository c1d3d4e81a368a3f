package org.etcdbench.report.internal.view.summary;

import java.util.function.Function;
import java.util.stream.Collectors;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.internal.doc.Table.Cell;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;
import org.etcdbench.report.summary.TrendAnswer;

/** Labels and cells that the summary's tables and bars share. */
final class SummaryLabels {
  private static final int MAX_HEADING_WIDTH = 8;

  private SummaryLabels() {}

  static String key(Summary summary) {
    return summary.key().label().replace('_', ' ');
  }

  /** A value of the compared key, such as {@code 3 members}. */
  static String value(Summary summary, String value) {
    // the targets of a storage result are checked by database instead
    return summary
        .key()
        .ofScenario()
        .filter(key -> summary.values().contains(value))
        .map(key -> ValueLabels.value(key, value))
        .orElse(value);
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
    return TrendAnswer.name(summary.latency());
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

  /** A figure for one compared value, or the reason why it cannot be used. */
  static Cell validFigure(TestRow test, String value, Function<Figures, String> text) {
    return test.of(value)
        .map(
            one ->
                one.usable()
                    ? figure(text.apply(one))
                    : new Cell(one.runs() == 0 ? "no data" : "invalid", "", Tone.BAD))
        .orElse(figure(""));
  }

  static Cell latencyCell(TestRow test, String value) {
    return figure(test.of(value).filter(Figures::usable).map(test::latencyText).orElse(""));
  }

  static Cell changeCell(Change change) {
    return new Cell(change.text(), "", Tone.of(change));
  }
}
