package org.etcdbench.cli.console;

import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Asks the person at the terminal whether to go on. */
public interface Confirmation {
  /** For when nobody is there to be asked. */
  Confirmation NOBODY = question -> true;

  /** Whether to go on; true if nobody is there. */
  boolean ask(String question);

  /** Asks at the terminal of this process, if it has one; only a yes is a yes. */
  static boolean atTerminal(String question) {
    return Terminal.ask("the answer", console -> typed(console.readLine("%s [y/N] ", question)))
        .map(answer -> Set.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT)))
        .orElse(true);
  }

  /** A terminal that was closed says nothing, which is no yes. */
  private static String typed(@Nullable String line) {
    return line == null ? "" : line;
  }
}
