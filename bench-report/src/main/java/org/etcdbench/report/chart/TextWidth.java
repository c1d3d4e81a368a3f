package org.etcdbench.report.chart;

import java.util.List;

/**
 * Estimates text width. The browser's font is unknown, so this conservatively assumes a wide one,
 * DejaVu Sans.
 */
final class TextWidth {
  private static final String NARROW = "iljI.,:;'|!()[] /";
  private static final String WIDE = "mwMW%@+<=>\u2014";
  private static final String ELLIPSIS = "\u2026";

  private TextWidth() {}

  static double of(String text, double fontSize) {
    return text.codePoints().mapToDouble(TextWidth::em).sum() * fontSize;
  }

  private static double em(int c) {
    if (NARROW.indexOf(c) >= 0) {
      return 0.36;
    }
    if (WIDE.indexOf(c) >= 0) {
      return 0.95;
    }
    if (c >= 0x1100) {
      return 1;
    }
    return Character.isUpperCase(c) ? 0.73 : 0.65;
  }

  /** Returns the largest width; 0 for an empty list. */
  static double widest(List<String> texts, double fontSize) {
    return texts.stream().mapToDouble(text -> of(text, fontSize)).max().orElse(0);
  }

  /** Truncates the text with an ellipsis if it does not fit. */
  static String cut(String text, double room, double fontSize) {
    if (of(text, fontSize) <= room) {
      return text;
    }
    int[] letters = text.codePoints().toArray();
    int length = letters.length;
    while (length > 0 && of(new String(letters, 0, length) + ELLIPSIS, fontSize) > room) {
      length--;
    }
    return new String(letters, 0, length).strip() + ELLIPSIS;
  }

  /** Wraps the text onto at most two lines, truncating the second if needed. */
  static List<String> wrap(String text, double room, double fontSize) {
    if (of(text, fontSize) <= room) {
      return List.of(text);
    }
    int last = -1;
    for (int at = text.indexOf(' '); at > 0; at = text.indexOf(' ', at + 1)) {
      if (of(text.substring(0, at), fontSize) <= room) {
        last = at;
      }
    }
    if (last < 0) {
      return List.of(cut(text, room, fontSize));
    }
    return List.of(text.substring(0, last), cut(text.substring(last + 1), room, fontSize));
  }
}
