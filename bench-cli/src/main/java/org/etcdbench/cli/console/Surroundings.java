package org.etcdbench.cli.console;

import java.nio.file.Path;
import java.util.Map;
import org.etcdbench.core.time.Time;

/**
 * The external dependencies of a command, which tests can replace.
 *
 * @param home the installation directory, which contains {@code profiles/}
 * @param leftovers records the resources that a forced exit would leave behind
 */
public record Surroundings(
    Map<String, String> environment,
    Path home,
    Time time,
    PasswordPrompt prompt,
    Leftovers leftovers,
    Confirmation confirmation,
    Screen screen) {

  /** Creates a non-interactive environment. */
  public Surroundings(Map<String, String> environment, Path home, Time time) {
    this(
        environment,
        home,
        time,
        PasswordPrompt.NOBODY,
        new Leftovers(),
        Confirmation.NOBODY,
        Screen.NONE);
  }
}
