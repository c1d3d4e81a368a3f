package org.etcdbench.cli.console;

import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Asks the user whether to continue. */
public interface Confirmation {
  /** Always confirms; for non-interactive use. */
  Confirmation NOBODY = question -> true;

  /** Returns whether to continue; true in a non-interactive session. */
  boolean ask(String question);

  /** Prompts on the terminal and accepts only "y" or "yes". Returns true without a terminal. */
  static boolean atTerminal(String question) {
    return Terminal.ask("the answer", console -> typed(console.readLine("%s [y/N] ", question)))
        .map(answer -> Set.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT)))
        .orElse(true);
  }

  /** Treats end of input as an empty answer, which declines. */
  private static String typed(@Nullable String line) {
    return line == null ? "" : line;
  }
}
