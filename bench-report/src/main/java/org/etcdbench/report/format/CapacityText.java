package org.etcdbench.report.format;

import java.io.IOException;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.summary.CapacityAnswer;
import org.etcdbench.report.summary.CapacityChange;
import org.etcdbench.report.table.CapacityCells;

/** A capacity result for a terminal: the answer, then the trials. */
public final class CapacityText {
  private static final int MAX_TABLE_ROWS = 14;
  private static final int MIN_TEST_WIDTH = 16;

  /** The columns of {@link CapacityCells#HEADERS} that the summary shows. */
  private static final List<Integer> SUMMARY_COLUMNS = List.of(0, 1, 2, 3, 5, 6);

  private static final int BADGE_WIDTH = 14;

  private final BenchResult result;
  private final int width;
  private final boolean colours;

  /**
   * Of a result.
   *
   * @param width of the terminal, in columns
   * @param colours whether it has any, and whoever looks wants them
   */
  public CapacityText(BenchResult result, int width, boolean colours) {
    this.result = result;
    this.width = width;
    this.colours = colours;
  }

  /** How much is shown of each answer, from most to least. */
  private enum Detail {
    FULL,
    ALL_TRIALS,
    DECIDING_TRIALS,
    REMARKS,
    SENTENCE
  }

  /**
   * Writes the summary, with as much detail as fits on one screen.
   *
   * @throws IOException if {@code out} does
   */
  public void write(Appendable out) throws IOException {
    List<CapacityAnswer> answers = CapacityAnswer.of(result);
    for (Detail detail : EnumSet.range(Detail.ALL_TRIALS, Detail.SENTENCE)) {
      SummaryPage page = page(answers, detail);
      if (page.length() <= SummaryPage.MAX_LINES) {
        page.write(out);
        return;
      }
    }
    overview(answers).write(out);
  }

  /** Writes every answer with all of its remarks and trials. */
  void writeFull(Appendable out) throws IOException {
    page(CapacityAnswer.of(result), Detail.FULL).write(out);
  }

  private SummaryPage page(List<CapacityAnswer> answers, Detail detail) {
    SummaryPage page = new SummaryPage(width, colours);
    page.title(CapacityCells.title(result));
    List<CapacityChange> changes = CapacityChange.bySize(result);
    if (!changes.isEmpty()) {
      page.blank();
    }
    changes.forEach(change -> page.paragraph(RowWords.capitalized(change.sentence())));
    int omitted = 0;
    for (CapacityAnswer answer : answers) {
      page.blank();
      page.paragraph(badge(answer), BADGE_WIDTH, answer.sentence());
      if (detail != Detail.SENTENCE) {
        answer.remarks().forEach(remark -> page.paragraph("", BADGE_WIDTH, remark));
      }
      for (CapacityResult search : answer.searches()) {
        List<CapacityTrial> shown = trials(search, detail);
        omitted += search.trials().size() - shown.size();
        if (!shown.isEmpty()) {
          page.blank();
          page.add(grid(shown, detail).lines());
        }
      }
    }
    if (omitted > 0) {
      page.blank();
      page.paragraph(
          detail == Detail.DECIDING_TRIALS
              ? SummaryPage.omitted(omitted, "trial")
              : "The full report (--full) lists " + Units.count(omitted, "trial") + ".");
    }
    return page;
  }

  private static List<CapacityTrial> trials(CapacityResult search, Detail detail) {
    return switch (detail) {
      case FULL -> search.trials();
      case ALL_TRIALS ->
          search.trials().stream()
              .sorted(Comparator.comparingDouble(CapacityTrial::perSec))
              .toList();
      case DECIDING_TRIALS ->
          Stream.of(search.longestHeld(), search.holds(), search.fails(), search.asked())
              .flatMap(Optional::stream)
              .distinct()
              .flatMap(perSec -> search.trialsAt(perSec).stream())
              .toList();
      case REMARKS, SENTENCE -> List.of();
    };
  }

  /** One row for each answer, for results with too many answers to describe in sentences. */
  private SummaryPage overview(List<CapacityAnswer> answers) {
    int rows = Math.min(answers.size(), MAX_TABLE_ROWS);
    SummaryPage page = overview(answers, rows);
    while (rows > 1 && page.length() > SummaryPage.MAX_LINES) {
      rows--;
      page = overview(answers, rows);
    }
    return page;
  }

  private SummaryPage overview(List<CapacityAnswer> answers, int rows) {
    List<String> headers =
        List.of("status", "test", "members", "capacity/s", "90% interval", "plan for");
    TextGrid grid;
    int testWidth = width;
    do {
      grid = new TextGrid(headers.size(), Set.of(0, 1));
      grid.addCells(headers);
      for (CapacityAnswer answer : answers.subList(0, rows)) {
        grid.addWrapped(cells(answer), 1, testWidth);
      }
      testWidth--;
    } while (grid.width() > width && testWidth >= MIN_TEST_WIDTH);
    SummaryPage page = new SummaryPage(width, colours);
    page.title(CapacityCells.title(result));
    page.blank();
    page.add(grid.lines());
    page.blank();
    page.paragraph(
        answers.stream()
            .flatMap(answer -> answer.targetsHeld().stream())
            .map(Slo::text)
            .distinct()
            .collect(Collectors.joining(", ", "Targets: ", ".")));
    page.paragraph(
        rows < answers.size()
            ? SummaryPage.omitted(answers.size() - rows, "row")
            : "The full report (--full) has the details and all trials.");
    return page;
  }

  private List<String> cells(CapacityAnswer answer) {
    return List.of(
        badge(answer),
        Tint.plain(answer.test()),
        Integer.toString(answer.members()),
        CapacityCells.capacity(answer),
        CapacityCells.interval(answer),
        answer.planningPerSec().map(Units::number).orElse("-"));
  }

  private String badge(CapacityAnswer answer) {
    Tint tint =
        switch (answer.standing()) {
          case RESULT -> Tint.GOOD;
          case PRELIMINARY, UNDECIDED, PARTIAL, GENERATOR -> Tint.DOUBT;
          case NONE -> Tint.BAD;
        };
    return tint.of(answer.standing().name(), colours);
  }

  private static TextGrid grid(List<CapacityTrial> trials, Detail detail) {
    List<Integer> columns =
        detail == Detail.FULL
            ? IntStream.range(0, CapacityCells.HEADERS.size()).boxed().toList()
            : SUMMARY_COLUMNS;
    int firstText = columns.indexOf(CapacityCells.FIRST_TEXT);
    TextGrid grid = new TextGrid(columns.size(), Set.of(firstText, firstText + 1));
    Stream.concat(Stream.of(CapacityCells.HEADERS), trials.stream().map(CapacityCells::cells))
        .forEach(cells -> grid.addCells(columns.stream().map(cells::get).toList()));
    return grid;
  }
}
