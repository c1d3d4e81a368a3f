package org.etcdbench.cli.console;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes a terminal break long lines between words, by filling the rest of a row with spaces. Unlike
 * a line break, the spaces keep a command intact when it is copied.
 */
final class SoftWrap {
  private static final int INDENT = 2;

  /** The spaces before a word, and the word. Spaces in quotes belong to the word. */
  private static final Pattern WORD = Pattern.compile("( *+)((?:'[^'\n]*+'|\"[^\"\n]*+\")?\\S*+)");

  private SoftWrap() {}

  /** Lays out text that starts in the first column. */
  static String at(int columns, String text) {
    StringBuilder wrapped = new StringBuilder();
    for (String line : text.split("(?<=\n)", -1)) {
      // the width of a tab depends on the terminal
      wrapped.append(line.indexOf('\t') < 0 ? line(columns, line) : line);
    }
    return wrapped.toString();
  }

  private static String line(int columns, String line) {
    StringBuilder wrapped = new StringBuilder();
    Matcher word = WORD.matcher(line);
    while (word.find()) {
      int used = wrapped.isEmpty() ? 0 : (wrapped.length() - 1) % columns + 1;
      int length = word.group(2).length();
      boolean fitsOnlyNextRow =
          used > 0
              && length > 0
              && used + word.group().length() > columns
              && INDENT + length <= columns;
      String before = fitsOnlyNextRow ? " ".repeat(columns - used + INDENT) : word.group(1);
      word.appendReplacement(wrapped, Matcher.quoteReplacement(before + word.group(2)));
    }
    return word.appendTail(wrapped).toString();
  }
}
