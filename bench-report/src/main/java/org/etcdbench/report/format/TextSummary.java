package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.summary.Headline;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;

/** A summary for a terminal: the answer, its figures, what they are good for, and no more. */
public final class TextSummary {
  /** Where nobody knows how wide a terminal is. */
  public static final int USUAL_WIDTH = 80;

  private static final int BADGE_WIDTH = 14;

  private final Summary summary;
  private final int width;
  private final boolean colours;

  /**
   * Of a result.
   *
   * @param width of the terminal, in columns
   * @param colours whether it has any, and whoever looks wants them
   */
  public TextSummary(Summary summary, int width, boolean colours) {
    this.summary = summary;
    this.width = width;
    this.colours = colours;
  }

  /**
   * Writes it.
   *
   * @throws IOException if {@code out} does
   */
  public void write(Appendable out) throws IOException {
    write(new SummaryTable(summary, width, colours)::lines, out);
  }

  /** Writes it with another table, which is told the length of the rest. */
  void write(IntFunction<List<String>> table, Appendable out) throws IOException {
    SummaryPage page = new SummaryPage(width, colours);
    page.title(summary.title());
    page.blank();
    addStanding(page);
    if (!summary.explanation().isEmpty()) {
      page.paragraph("MEMBERS", BADGE_WIDTH, String.join(" ", summary.explanation()));
    }
    summary.objectives().forEach(objective -> addObjective(objective, page));
    summary.skippedTests().ifPresent(why -> page.paragraph("", BADGE_WIDTH, why));
    SummaryPage footer = new SummaryPage(width, colours);
    List<String> remarks = remarks();
    if (!remarks.isEmpty()) {
      footer.blank();
    }
    remarks.forEach(footer::paragraph);
    if (!summary.tests().isEmpty()) {
      page.blank();
      page.add(table.apply(page.length() + footer.length()));
    }
    page.write(out);
    footer.write(out);
  }

  private void addStanding(SummaryPage page) {
    Standing standing = summary.standing();
    Tint tint =
        switch (standing.badge()) {
          case RESULT -> Tint.GOOD;
          case PRELIMINARY, PARTIAL -> Tint.DOUBT;
          case INVALID -> Tint.BAD;
        };
    String badge = tint.of(standing.badge().name(), colours);
    String sure =
        Stream.of(standing.reason(), summary.certainty())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(" "));
    String answer = summary.headline().isEmpty() ? summary.answer() : summary.headline().heading();
    page.paragraph(badge, BADGE_WIDTH, answer.isEmpty() ? sure : answer);
    addHeadline(page);
    if (!summary.headline().isEmpty()
        && BADGE_WIDTH + sure.length() > Math.min(width, USUAL_WIDTH)) {
      Stream.of(standing.reason(), summary.certainty())
          .filter(text -> !text.isEmpty())
          .forEach(text -> page.paragraph("", BADGE_WIDTH, text));
    } else if (!answer.isEmpty()) {
      page.paragraph("", BADGE_WIDTH, sure);
    }
    if (!standing.command().isEmpty()) {
      // never broken: it is there to be copied
      page.add(List.of(" ".repeat(BADGE_WIDTH) + Tint.plain(standing.command())));
    }
  }

  private void addHeadline(SummaryPage page) {
    List<Headline.Line> lines = summary.headline().lines();
    TextGrid grid = new TextGrid(2);
    String previous = "";
    for (Headline.Line line : lines) {
      String operation = Tint.plain(line.operation());
      String text =
          Tint.plain(line.value().isEmpty() ? line.text() : line.value() + ": " + line.text());
      grid.addCells(List.of(operation.equals(previous) ? "" : operation, text));
      previous = operation;
    }
    if (BADGE_WIDTH + grid.width() <= width) {
      page.add(grid.lines().stream().map(line -> " ".repeat(BADGE_WIDTH) + line).toList());
    } else {
      lines.forEach(line -> page.paragraph("", BADGE_WIDTH, line.label() + ": " + line.text()));
    }
    summary.headline().remarks().forEach(remark -> page.paragraph("", BADGE_WIDTH, remark));
  }

  private void addObjective(Objective objective, SummaryPage page) {
    for (Objective.Outcome outcome : objective.outcomes()) {
      Tint tint =
          switch (outcome.verdict()) {
            case MET -> Tint.GOOD;
            case MISSED -> Tint.BAD;
            case UNKNOWN -> Tint.DOUBT;
          };
      String badge = tint.of(ObjectiveText.word(outcome.verdict()), colours);
      page.paragraph(badge, BADGE_WIDTH, ObjectiveText.of(summary, objective, outcome));
    }
  }

  private List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    if (!summary.separateFaultTolerance().isEmpty()) {
      remarks.add(summary.separateFaultTolerance());
    }
    List<String> machine = new ArrayList<>();
    if (!summary.bottleneck().isEmpty()) {
      machine.add("Bottleneck: " + summary.bottleneck() + ".");
    }
    machine.addAll(summary.caveats());
    if (!machine.isEmpty()) {
      remarks.add(String.join(" ", machine));
    }
    return remarks;
  }
}
