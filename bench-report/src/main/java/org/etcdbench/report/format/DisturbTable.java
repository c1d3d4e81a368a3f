package org.etcdbench.report.format;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.summary.DisturbedEvent;
import org.etcdbench.report.summary.DisturbedEvent.Range;
import org.etcdbench.report.table.DisturbRows;

/** The table of a disturb summary for a terminal, with its notes. */
final class DisturbTable {

  private static final int MIN_EVENT_WIDTH = 16;
  private static final int MIN_ROWS = 3;

  private final List<DisturbedEvent> events;
  private final DisturbRows rows;
  private final boolean repeated;
  private final int width;

  DisturbTable(DisturbAnswer answer, int width) {
    this.events = answer.events();
    this.rows = new DisturbRows(answer.runs());
    this.repeated = answer.runs() > 1;
    this.width = width;
  }

  /**
   * The table and its notes. If it is too long, only the events with the most impact remain.
   *
   * @param otherLines the length of the rest of the summary
   */
  List<String> lines(int otherLines) {
    int count = Math.min(events.size(), SummaryPage.MAX_LINES);
    List<String> lines = render(worst(count));
    while (count > MIN_ROWS && otherLines + lines.size() > SummaryPage.MAX_LINES) {
      count--;
      lines = render(worst(count));
    }
    return lines;
  }

  /** The table with every event, and its legend. */
  List<String> allLines() {
    return page(events, rows.legend(events).stream().toList());
  }

  /**
   * Failed events, then those with an effect and the longest unavailability, in their original
   * order.
   */
  private List<DisturbedEvent> worst(int count) {
    Comparator<DisturbedEvent> byImpact =
        Comparator.comparing(DisturbedEvent::failed)
            .thenComparingInt(event -> event.count(Conclusion.EFFECT))
            .thenComparing(event -> event.range(Figure.GAP_MS).map(Range::median).orElse(0.0));
    return IntStream.range(0, events.size())
        .boxed()
        .sorted(Comparator.comparing(events::get, byImpact.reversed()))
        .limit(count)
        .sorted()
        .map(events::get)
        .toList();
  }

  private List<String> render(List<DisturbedEvent> shown) {
    return page(shown, notes(shown));
  }

  private List<String> page(List<DisturbedEvent> shown, List<String> notes) {
    int eventWidth = width;
    TextGrid grid = grid(shown, eventWidth);
    while (grid.width() > width && eventWidth > MIN_EVENT_WIDTH) {
      eventWidth--;
      grid = grid(shown, eventWidth);
    }
    SummaryPage page = new SummaryPage(width, false);
    page.add(grid.lines());
    if (!notes.isEmpty()) {
      page.blank();
      page.paragraph(String.join(" ", notes));
    }
    return page.lines();
  }

  /** The last word of each header goes on the second line. */
  private TextGrid grid(List<DisturbedEvent> shown, int eventWidth) {
    List<String> headers = rows.headers();
    TextGrid grid = new TextGrid(headers.size(), Set.of(rows.eventColumn()));
    grid.addCells(
        headers.stream()
            .map(header -> header.substring(0, Math.max(0, header.lastIndexOf(' '))))
            .toList());
    grid.addCells(
        headers.stream().map(header -> header.substring(header.lastIndexOf(' ') + 1)).toList());
    shown.stream()
        .flatMap(event -> rows.lines(event).stream())
        .forEach(
            line ->
                grid.addWrapped(
                    line.stream().map(Tint::plain).toList(), rows.eventColumn(), eventWidth));
    return grid;
  }

  private static Optional<Double> max(
      Stream<DisturbedEvent> of, Function<RequestImpact, Optional<Double>> figure) {
    return of.flatMap(event -> event.first().impacts().stream())
        .map(figure)
        .flatMap(Optional::stream)
        .max(Double::compare);
  }

  private Optional<String> p99() {
    Optional<String> before =
        max(events.stream().limit(1), RequestImpact::p99Before)
            .map(ms -> Units.time(ms) + " before the first event");
    Optional<String> during =
        max(
                events.stream()
                    .filter(event -> !event.checked() || event.mostly(Conclusion.EFFECT)),
                RequestImpact::p99Meanwhile)
            .map(ms -> "up to " + Units.time(ms) + " during an event");
    return Stream.concat(before.stream(), during.stream())
        .reduce((first, second) -> first + " and " + second)
        .map(text -> "The p99 latency was " + text + ".");
  }

  /** Explains the rows that have an effect but show no figure. */
  private static Stream<String> slowdowns(List<DisturbedEvent> shown) {
    return shown.stream()
        .filter(
            event ->
                !event.caused(Figure.GAP_MS)
                    && !event.caused(Figure.LONGEST_MS)
                    && event.caused(Figure.MEDIAN_MS))
        .map(
            event ->
                "The median latency rose to "
                    + Units.time(event.range(Figure.MEDIAN_MS).orElseThrow().median())
                    + " at "
                    + DisturbAnswer.clock(event.first().atSeconds())
                    + ".");
  }

  private static Optional<String> errorsWhereDown(List<DisturbedEvent> shown) {
    double down =
        shown.stream()
            .filter(event -> !event.checked() || event.caused(Figure.ERRORS))
            .flatMap(event -> event.first().impacts().stream())
            .mapToDouble(DisturbTable::errorsWhereDown)
            .sum();
    return down > 0
        ? Optional.of(
            "Clients connected only to a member that was down account for "
                + Units.number(down)
                + " of the errors.")
        : Optional.empty();
  }

  /** Of the errors in the table, which omits members that were down before the event. */
  private static double errorsWhereDown(RequestImpact impact) {
    double shown =
        impact
            .checked()
            .map(effect -> effect.check(Figure.ERRORS).value())
            .orElse((double) impact.failed());
    return impact.failedWhereDown().isEmpty() ? 0 : Math.max(0, shown - impact.failedElsewhere());
  }

  private List<String> notes(List<DisturbedEvent> shown) {
    List<String> notes = new ArrayList<>();
    rows.legend(shown).ifPresent(notes::add);
    slowdowns(shown).forEach(notes::add);
    if (!repeated) {
      p99().ifPresent(notes::add);
      errorsWhereDown(shown).ifPresent(notes::add);
    }
    if (shown.stream().anyMatch(event -> event.first().impacts().size() > 1)) {
      notes.add("Times are for the worst operation.");
    }
    notes.add(
        shown.size() < events.size()
            ? SummaryPage.omitted(events.size() - shown.size(), "event")
            : "The full report (--full) has all figures.");
    return notes;
  }
}
