package org.etcdbench.report.format.terminal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Breaks text into lines. */
public final class Wrap {
  /** How wide sentences between tables are. */
  public static final int PROSE_WIDTH = 100;

  private static final Pattern AFTER_BREAK = Pattern.compile("(?<= )|(?<=\\+)(?!\\d)");

  private Wrap() {}

  /**
   * Lines no wider than {@code width}, broken after a blank or {@code +} where there is one that is
   * no sign; a word that is wider is left whole.
   */
  public static List<String> at(String text, int width) {
    List<String> lines = new ArrayList<>();
    String line = "";
    for (String word : AFTER_BREAK.splitAsStream(text).toList()) {
      if (!line.isEmpty() && (line + word).stripTrailing().length() > width) {
        lines.add(line.stripTrailing());
        line = "";
      }
      line += word;
    }
    lines.add(line.stripTrailing());
    return lines;
  }

  /** Writes a paragraph, wrapped at {@link #PROSE_WIDTH}. */
  public static void writeProse(String text, Appendable out) throws IOException {
    write("", 0, text, PROSE_WIDTH, out);
  }

  /** Writes an indented paragraph, with a label in the indent of its first line. */
  public static void write(String label, int indent, String text, int width, Appendable out)
      throws IOException {
    for (String line : lines(label, indent, text, width)) {
      out.append(line).append('\n');
    }
  }

  /** The lines that {@link #write} writes. */
  public static List<String> lines(String label, int indent, String text, int width) {
    List<String> lines = new ArrayList<>();
    String before = label + " ".repeat(Math.max(0, indent - Tint.width(label)));
    for (String line : at(text, width - indent)) {
      lines.add((before + line).stripTrailing());
      before = " ".repeat(indent);
    }
    return lines;
  }

  /** The text, or its beginning and {@code …} if it is wider. */
  public static String shorten(String text, int width) {
    return text.length() <= width ? text : text.substring(0, width - 1) + "\u2026";
  }
}
