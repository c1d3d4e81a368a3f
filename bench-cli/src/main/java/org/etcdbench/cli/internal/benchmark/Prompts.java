package org.etcdbench.cli.internal.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.etcdbench.cli.console.Screen;

/**
 * Decides whether a user can see and answer a question. The original asks none, so its commands
 * often discard stderr or run in the background.
 */
public final class Prompts {
  /** Positions after the command name in {@code /proc/PID/stat}; see proc(5). */
  private static final int PROCESS_GROUP = 2;

  private static final int FOREGROUND_GROUP = 5;

  private Prompts() {}

  /** Whether stderr reaches a terminal that this process may read. True if that is unknown. */
  public static boolean visible(Map<String, String> environment) {
    String terminal = environment.get(Screen.VARIABLE);
    if (terminal == null) {
      return true;
    }
    try {
      return List.of(terminal.split(" ", -1)).contains("err")
          && inForeground(Files.readString(Path.of("/proc/self/stat")));
    } catch (IOException e) {
      return true;
    }
  }

  static boolean inForeground(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return fields[PROCESS_GROUP].equals(fields[FOREGROUND_GROUP]);
  }
}
