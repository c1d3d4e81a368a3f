package org.etcdbench.report.format;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.report.digits.Amounts;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.table.DisturbCells;

/** The table of a disturb summary: one row for each event, with its worst figures. */
final class DisturbTable {
  private static final List<String> UPPER_HEADERS = List.of("", "", "", "", "max", "recovery");
  private static final List<String> HEADERS =
      List.of("time", "event", "unavailable", "errors", "latency", "time");
  private static final int EVENT_COLUMN = 1;
  private static final int MIN_EVENT_WIDTH = 16;
  private static final int MIN_ROWS = 3;

  private final List<DisturbStep> steps;
  private final int width;

  DisturbTable(List<DisturbStep> steps, int width) {
    this.steps = List.copyOf(steps);
    this.width = width;
  }

  /** Describes a step, without control characters. */
  static String event(DisturbStep step) {
    return Tint.plain(step.failed().isPresent() ? step.event() + " failed" : step.what());
  }

  /**
   * The table and its notes. If it is too long, only the events with the most impact remain.
   *
   * @param otherLines the length of the rest of the summary
   */
  List<String> lines(int otherLines) {
    int rows = Math.min(steps.size(), SummaryPage.MAX_LINES);
    List<String> lines = render(worst(rows));
    while (rows > MIN_ROWS && otherLines + lines.size() > SummaryPage.MAX_LINES) {
      rows--;
      lines = render(worst(rows));
    }
    return lines;
  }

  /** Failed steps and those with the longest unavailability, in their original order. */
  private List<DisturbStep> worst(int count) {
    Comparator<DisturbStep> byImpact =
        Comparator.comparing((DisturbStep step) -> step.failed().isPresent())
            .thenComparing(step -> max(step, impact -> Optional.of(impact.gapMs())).orElse(0.0));
    return IntStream.range(0, steps.size())
        .boxed()
        .sorted(Comparator.comparing(steps::get, byImpact.reversed()))
        .limit(count)
        .sorted()
        .map(steps::get)
        .toList();
  }

  private List<String> render(List<DisturbStep> shown) {
    int eventWidth = width;
    TextGrid grid = grid(shown, eventWidth);
    while (grid.width() > width && eventWidth > MIN_EVENT_WIDTH) {
      eventWidth--;
      grid = grid(shown, eventWidth);
    }
    SummaryPage page = new SummaryPage(width, false);
    page.add(grid.lines());
    page.blank();
    page.paragraph(String.join(" ", notes(shown)));
    return page.lines();
  }

  private static TextGrid grid(List<DisturbStep> shown, int eventWidth) {
    TextGrid grid = new TextGrid(HEADERS.size(), Set.of(EVENT_COLUMN));
    grid.addCells(UPPER_HEADERS);
    grid.addCells(HEADERS);
    shown.forEach(step -> grid.addWrapped(cells(step), EVENT_COLUMN, eventWidth));
    return grid;
  }

  private static List<String> cells(DisturbStep step) {
    long errors = step.impacts().stream().mapToLong(RequestImpact::failed).sum();
    return List.of(
        DisturbAnswer.clock(step.atSeconds()),
        event(step),
        time(max(step, impact -> Optional.of(impact.gapMs()))),
        step.impacts().isEmpty() ? "-" : Amounts.number((double) errors),
        time(max(step, impact -> Optional.of(impact.longestMs()))),
        recovery(step));
  }

  private static String recovery(DisturbStep step) {
    if (step.impacts().isEmpty()) {
      return "-";
    }
    boolean recovered = step.impacts().stream().allMatch(impact -> impact.recovery().isPresent());
    return DisturbCells.recovery(recovered ? max(step, RequestImpact::recovery) : Optional.empty());
  }

  private static Optional<Double> max(
      DisturbStep step, Function<RequestImpact, Optional<Double>> figure) {
    return step.impacts().stream().map(figure).flatMap(Optional::stream).max(Double::compare);
  }

  private static String time(Optional<Double> ms) {
    return ms.map(Amounts::time).orElse("-");
  }

  private Optional<String> p99() {
    Optional<String> before =
        max(steps.get(0), RequestImpact::p99Before)
            .map(ms -> Amounts.time(ms) + " before the first event");
    Optional<String> during =
        steps.stream()
            .flatMap(step -> max(step, RequestImpact::p99Meanwhile).stream())
            .max(Double::compare)
            .map(ms -> "up to " + Amounts.time(ms) + " during an event");
    return Stream.concat(before.stream(), during.stream())
        .reduce((first, second) -> first + " and " + second)
        .map(text -> "The p99 latency was " + text + ".");
  }

  private List<String> notes(List<DisturbStep> shown) {
    List<String> notes = new ArrayList<>();
    p99().ifPresent(notes::add);
    long down =
        shown.stream()
            .flatMap(step -> step.impacts().stream())
            .mapToLong(impact -> impact.failed() - impact.failedElsewhere())
            .sum();
    if (down > 0) {
      notes.add(
          "Clients connected only to a member that was down account for "
              + Amounts.number((double) down)
              + " of the errors.");
    }
    if (shown.stream().anyMatch(step -> step.impacts().size() > 1)) {
      notes.add("Times are for the worst operation.");
    }
    notes.add(
        shown.size() < steps.size()
            ? SummaryPage.omitted(steps.size() - shown.size(), "event")
            : "The full report (--full) lists each operation and member change.");
    return notes;
  }
}
