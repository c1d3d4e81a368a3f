package org.etcdbench.cli.benchmark;

import java.util.List;
import java.util.Map;
import org.etcdbench.cli.console.ProcessWindow;
import org.etcdbench.cli.console.Screen;

/**
 * Decides whether a user can see and answer a question. The original asks none, so its commands
 * often discard stderr or run in the background.
 */
final class Prompts {
  private Prompts() {}

  /** Whether stderr reaches a terminal that this process may read. True if that is unknown. */
  static boolean visible(Map<String, String> environment) {
    String terminal = environment.get(Screen.VARIABLE);
    return terminal == null
        || (List.of(terminal.split(" ", -1)).contains("err") && new ProcessWindow().inForeground());
  }
}
