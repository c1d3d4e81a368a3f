package org.etcdbench.report.format;

import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.summary.DisturbComparison;
import org.etcdbench.report.summary.DisturbedEvent;
import org.etcdbench.report.summary.DisturbedEvent.Range;
import org.etcdbench.report.table.DisturbRows;

/**
 * A comparison of disturb results for a terminal: the conclusion, then each event with a column for
 * each side.
 */
public final class DisturbComparisonText {

  private static final String INDENT = "  ";

  private DisturbComparisonText() {}

  /**
   * Writes it.
   *
   * @param width of the terminal, in columns
   * @throws IOException if {@code out} does
   */
  public static void write(DisturbComparison comparison, int width, Appendable out)
      throws IOException {
    List<String> names = comparison.sides().stream().map(DisturbComparison.Side::name).toList();
    SummaryPage page = new SummaryPage(width, false);
    page.title(
        "Impact of each event: "
            + String.join(" vs ", names)
            + ", "
            + Units.count(comparison.runs(), "run")
            + " each");
    page.blank();
    comparison.sentences().forEach(page::paragraph);
    page.blank();
    List<List<DisturbedEvent>> sides =
        comparison.sides().stream().map(side -> side.answer().events()).toList();
    TextGrid grid = new TextGrid(names.size() + 1, Set.of(0));
    grid.addCells(Stream.concat(Stream.of(""), names.stream()).toList());
    int events = sides.stream().mapToInt(List::size).min().orElseThrow();
    for (int i = 0; i < events; i++) {
      int position = i;
      addEvent(grid, sides.stream().map(side -> side.get(position)).toList());
    }
    page.add(grid.lines());
    page.blank();
    page.paragraph(
        (comparison.runs() > 1 ? "Figures are medians, with their range in parentheses. " : "")
            + "A figure is listed if it exceeded the undisturbed variation in most runs of a configuration.");
    page.write(out);
  }

  private static void addEvent(TextGrid grid, List<DisturbedEvent> sides) {
    addLine(grid, Tint.plain(sides.get(0).first().event()), sides, DisturbComparisonText::effect);
    for (Figure figure : Figure.values()) {
      if (sides.stream().anyMatch(side -> side.caused(figure))) {
        DoubleFunction<String> digits = figure == Figure.ERRORS ? Units::number : Units::ms;
        addLine(
            grid, INDENT + label(figure), sides, side -> cell(side, side.range(figure), digits));
      }
    }
    if (sides.stream().anyMatch(side -> side.mostly(Conclusion.EFFECT))) {
      addLine(
          grid,
          INDENT + "recovery (s)",
          sides,
          side ->
              cell(
                  side,
                  side.recoverySeconds(),
                  seconds -> Double.isFinite(seconds) ? Units.number(seconds) : "unknown"));
    }
  }

  private static void addLine(
      TextGrid grid,
      String label,
      List<DisturbedEvent> sides,
      Function<DisturbedEvent, String> cell) {
    grid.addCells(Stream.concat(Stream.of(label), sides.stream().map(cell)).toList());
  }

  private static String effect(DisturbedEvent event) {
    if (event.failed() || !event.checked()) {
      return event.failed() ? "failed" : "not checked";
    }
    Conclusion shown =
        event.count(Conclusion.EFFECT) > 0
            ? Conclusion.EFFECT
            : Collections.max(List.of(Conclusion.values()), Comparator.comparingInt(event::count));
    int runs = event.runs().size();
    return DisturbRows.words(shown)
        + (runs == 1 ? "" : " in " + event.count(shown) + " of " + runs);
  }

  private static String label(Figure figure) {
    return switch (figure) {
      case GAP_MS -> "unavailable (ms)";
      case ERRORS -> "errors";
      case LONGEST_MS -> "max latency (ms)";
      case MEDIAN_MS -> "median latency (ms)";
    };
  }

  private static String cell(
      DisturbedEvent event, Optional<Range> figure, DoubleFunction<String> digits) {
    return figure
        .map(
            range ->
                digits.apply(range.median())
                    + (event.runs().size() == 1
                        ? ""
                        : " (" + digits.apply(range.min()) + "-" + digits.apply(range.max()) + ")"))
        .orElse("-");
  }
}
