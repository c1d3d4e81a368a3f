package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.format.terminal.Wrap;

/** Collects the lines of a terminal summary, so that its length is known before it is printed. */
final class SummaryPage {
  /** The length to aim for. The command line adds up to three lines with file locations. */
  static final int USUAL_LINES = 23;

  /** The length at which even important table rows move to the full report. */
  static final int MAX_LINES = 27;

  /** A line must not break between a time and its unit. */
  private static final Pattern BEFORE_UNIT = Pattern.compile("(?<=\\d) (?=m?s\\b)");

  private static final String NO_BREAK = "\u00a0";

  private final List<String> lines = new ArrayList<>();
  private final int width;
  private final boolean colours;

  SummaryPage(int width, boolean colours) {
    this.width = Math.min(width, TextSummary.USUAL_WIDTH);
    this.colours = colours;
  }

  /** The sentence that accounts for omitted table rows. */
  static String omitted(int count, String noun) {
    return "The full report (--full) has " + Units.count(count, "more " + noun) + ".";
  }

  void title(String text) {
    Wrap.at(Tint.plain(text), width).forEach(line -> lines.add(Tint.STRONG.of(line, colours)));
  }

  void blank() {
    lines.add("");
  }

  void paragraph(String text) {
    paragraph("", 0, text);
  }

  /** Adds an indented paragraph, with a label in the indent of its first line. */
  void paragraph(String label, int indent, String text) {
    String joined = BEFORE_UNIT.matcher(Tint.plain(text)).replaceAll(NO_BREAK);
    Wrap.lines(label, indent, joined, width)
        .forEach(line -> lines.add(line.replace(NO_BREAK, " ")));
  }

  /** Adds lines without wrapping them. */
  void add(List<String> more) {
    lines.addAll(more);
  }

  List<String> lines() {
    return List.copyOf(lines);
  }

  int length() {
    return lines.size();
  }

  void write(Appendable out) throws IOException {
    for (String line : lines) {
      out.append(line).append('\n');
    }
  }
}
