package org.etcdbench.core.util;

import java.util.regex.Pattern;

/** Quotes the arguments of commands for a POSIX shell. */
public final class ShellWords {
  /** Arguments that the shell takes literally. */
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@%+-]+");

  private ShellWords() {}

  /** Quotes text as a single argument, if necessary. */
  public static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
