package org.etcdbench.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text on a terminal. Fails on any control sequence that etcd-bench should not send. */
final class TextScreen {
  private static final Pattern TOKEN =
      Pattern.compile("\u001b\\[(\\??\\d*)([A-Za-z])|.", Pattern.DOTALL);
  private static final int TAB_WIDTH = 8;

  private List<Row> rows = new ArrayList<>(List.of(new Row()));
  private int width;
  private int height;
  private int top;
  private int row;
  private int column;
  private boolean wraps = true;

  private static final class Row {
    private final StringBuilder text = new StringBuilder();
    private boolean continued;
  }

  TextScreen(int width, int height) {
    this.width = width;
    this.height = height;
  }

  Window.Size size() {
    return new Window.Size(width, height);
  }

  void write(String text) {
    Matcher token = TOKEN.matcher(text);
    while (token.find()) {
      if (token.group(2) == null) {
        character(token.group().charAt(0));
      } else {
        sequence(token.group(1), token.group(2));
      }
    }
  }

  private void character(char character) {
    switch (character) {
      case '\r' -> column = 0;
      case '\n' -> newRow();
      case '\t' -> column = Math.min(width - 1, (column / TAB_WIDTH + 1) * TAB_WIDTH);
      default -> print(character);
    }
  }

  private void print(char character) {
    if (Character.isISOControl(character)) {
      throw new AssertionError("unexpected control character " + (int) character);
    }
    if (column == width && wraps) {
      rows.get(row).continued = true;
      newRow();
    }
    column = Math.min(column, width - 1);
    StringBuilder text = rows.get(row).text;
    text.append(" ".repeat(Math.max(0, column + 1 - text.length())));
    text.setCharAt(column++, character);
  }

  private void newRow() {
    column = 0;
    if (++row == rows.size()) {
      rows.add(new Row());
    }
    top = Math.max(top, row - height + 1);
  }

  private void sequence(String parameter, String command) {
    switch (command.equals("A") || command.equals("m") ? command : parameter + command) {
      case "m" -> {}
      case "A" -> row = Math.max(top, row - Integer.parseInt(parameter));
      case "C" -> column = Math.min(width - 1, column + 1);
      case "K" -> eraseRestOfRow();
      case "J" -> eraseRestOfScreen();
      case "?7l" -> wraps = false;
      case "?7h" -> wraps = true;
      default -> throw new AssertionError("unexpected sequence ESC[" + parameter + command);
    }
  }

  private void eraseRestOfRow() {
    Row current = rows.get(row);
    current.text.setLength(Math.min(column, current.text.length()));
    current.continued = false;
  }

  /** Like tmux, keeps the lines in the scrollback if the whole window is erased. */
  private void eraseRestOfScreen() {
    if (row == top && column == 0) {
      rows.add(new Row());
      row = rows.size() - 1;
      top = row;
    }
    eraseRestOfRow();
    rows.subList(row + 1, rows.size()).clear();
  }

  /** The cursor must be at the start of a line. */
  void resize(int columns, int lines, boolean rewraps) {
    List<Row> before = rows;
    int cursor = row;
    rows = new ArrayList<>(List.of(new Row()));
    width = columns;
    height = lines;
    top = 0;
    row = 0;
    column = 0;
    wraps = rewraps;
    int newCursor = 0;
    for (int i = 0; i < before.size(); i++) {
      newCursor = i == cursor ? row : newCursor;
      String text = before.get(i).text.toString();
      write(rewraps ? text : text.substring(0, Math.min(columns, text.length())));
      if (i < before.size() - 1 && !(rewraps && before.get(i).continued)) {
        newRow();
      }
    }
    wraps = true;
    row = newCursor;
    column = 0;
    // rows below the cursor are dropped before the cursor leaves the window
    top = Math.min(top, row);
    rows.subList(Math.min(rows.size(), top + height), rows.size()).clear();
  }

  List<String> visible() {
    return from(top);
  }

  List<String> all() {
    return from(0);
  }

  /** Omits empty rows at the end. */
  private List<String> from(int first) {
    List<String> texts =
        rows.stream().skip(first).map(one -> one.text.toString().stripTrailing()).toList();
    int end = texts.size();
    while (end > 0 && texts.get(end - 1).isEmpty()) {
      end--;
    }
    return texts.subList(0, end);
  }
}
