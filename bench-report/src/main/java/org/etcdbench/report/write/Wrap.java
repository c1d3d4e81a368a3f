package org.etcdbench.report.write;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Breaks text into lines. */
public final class Wrap {
  private static final Pattern AFTER_BREAK = Pattern.compile("(?<= )|(?<=\\+)(?!\\d)");

  private Wrap() {}

  /**
   * Wraps text at {@code width}, breaking after a space or after a {@code +} that is not a number's
   * sign. Longer words are not split.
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

  /** Returns an indented paragraph, with a label in the indent of its first line. */
  public static List<String> lines(String label, int indent, String text, int width) {
    List<String> lines = new ArrayList<>();
    String before = label + " ".repeat(Math.max(0, indent - Tint.width(label)));
    for (String line : at(text, width - indent)) {
      lines.add((before + line).stripTrailing());
      before = " ".repeat(indent);
    }
    return lines;
  }

  /** Truncates text to {@code width}, ending it with an ellipsis if it was longer. */
  public static String shorten(String text, int width) {
    return text.length() <= width ? text : text.substring(0, width - 1) + "\u2026";
  }
}
