package org.etcdbench.cluster.ssh;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One entry of a host list or an inventory: a word, followed by {@code KEY=VALUE} words.
 *
 * @param place names it in messages, such as {@code hosts.txt, line 3}
 * @param words at least one
 */
record HostLine(String place, List<String> words) {
  private static final int MAX_SHOWN_CHARS = 60;

  /**
   * Splits a line into words like Ansible: quotes group, and {@code #} starts a comment.
   *
   * @param commas whether an unquoted comma starts another entry
   * @return no entry for a blank line or a comment
   */
  static List<HostLine> split(String place, String line, boolean commas) {
    List<HostLine> entries = new ArrayList<>();
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    char quote = ' ';
    String text = line.strip().startsWith(";") ? "" : line;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quote != ' ') {
        if (c == quote) {
          quote = ' ';
        } else {
          word.append(c);
        }
      } else if (c == '"' || c == '\'') {
        quote = c;
      } else if (c == '#' && word.isEmpty()) {
        break;
      } else if (c == ',' && commas) {
        endEntry(place, word, words, entries);
      } else if (Character.isWhitespace(c)) {
        endWord(word, words);
      } else {
        word.append(c);
      }
    }
    if (quote != ' ') {
      throw new IllegalArgumentException(place + ": the closing " + quote + " is missing");
    }
    endEntry(place, word, words, entries);
    return entries;
  }

  private static void endWord(StringBuilder word, List<String> words) {
    if (!word.isEmpty()) {
      words.add(word.toString());
      word.setLength(0);
    }
  }

  private static void endEntry(
      String place, StringBuilder word, List<String> words, List<HostLine> entries) {
    endWord(word, words);
    if (!words.isEmpty()) {
      entries.add(new HostLine(place, List.copyOf(words)));
      words.clear();
    }
  }

  String first() {
    return words.get(0);
  }

  /** The words after the first, by their keys in lower case. */
  Map<String, String> settings() {
    Map<String, String> settings = new LinkedHashMap<>();
    for (int i = 1; i < words.size(); i++) {
      int equals = words.get(i).indexOf('=');
      if (equals < 1) {
        // the word is not shown: it may be the rest of an unquoted password
        throw error(
            "word "
                + (i + 1)
                + " is not KEY=VALUE; separate hosts with commas or line breaks, and quote values that contain spaces");
      }
      settings.put(
          words.get(i).substring(0, equals).toLowerCase(Locale.ROOT),
          words.get(i).substring(equals + 1));
    }
    return settings;
  }

  IllegalArgumentException error(String problem) {
    return new IllegalArgumentException(place + ": " + problem);
  }

  /** The user's text, quoted and safe to print. */
  static String shown(String text) {
    String start =
        text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "..." : text;
    return "'" + start.replaceAll("\\p{Cntrl}", "?") + "'";
  }
}
