package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;

/** A summary for a terminal: the answer, its figures, what they are good for, and no more. */
public final class TextSummary {
  /** Where nobody knows how wide a terminal is. */
  public static final int USUAL_WIDTH = 80;

  /** Longer lines are hard to read. */
  private static final int PROSE_WIDTH = 90;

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
    out.append(Tint.STRONG.of(Tint.plain(summary.title()), colours)).append("\n\n");
    writeStanding(out);
    for (Objective objective : summary.objectives()) {
      writeObjective(objective, out);
    }
    if (!summary.tests().isEmpty()) {
      out.append('\n');
      new SummaryTable(summary, colours).fitting(width).write(out);
    }
    List<String> remarks = remarks();
    if (!remarks.isEmpty()) {
      out.append('\n');
    }
    for (String remark : remarks) {
      writeWrapped("", remark, out);
    }
  }

  private void writeStanding(Appendable out) throws IOException {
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
    String answer = summary.answer();
    writeWrapped(badge, answer.isEmpty() ? sure : answer, out);
    if (!answer.isEmpty()) {
      writeWrapped(" ", sure, out);
    }
    if (!standing.command().isEmpty()) {
      // never broken: it is there to be copied
      out.append(" ".repeat(BADGE_WIDTH)).append(Tint.plain(standing.command())).append('\n');
    }
  }

  private void writeObjective(Objective objective, Appendable out) throws IOException {
    for (Objective.Outcome outcome : objective.outcomes()) {
      Tint tint =
          switch (outcome.verdict()) {
            case MET -> Tint.GOOD;
            case MISSED -> Tint.BAD;
            case UNKNOWN -> Tint.DOUBT;
          };
      String badge = tint.of(ObjectiveText.word(outcome.verdict()), colours);
      writeWrapped(badge, ObjectiveText.of(summary, objective, outcome), out);
    }
  }

  private List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    if (!summary.faultTolerance().isEmpty()) {
      remarks.add(summary.faultTolerance());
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

  /** With something before the first line, under which the others are indented. */
  private void writeWrapped(String before, String text, Appendable out) throws IOException {
    int indent = before.isEmpty() ? 0 : BADGE_WIDTH;
    Wrap.write(before, indent, Tint.plain(text), Math.min(width, PROSE_WIDTH), out);
  }
}
