package org.etcdbench.cli.console;

import java.nio.file.Path;
import java.util.Map;
import org.etcdbench.core.time.Time;

/**
 * What a command gets from outside, so that a test can give it something else.
 *
 * @param environment environment variables
 * @param home where etcd-bench is installed: its {@code profiles/} is there
 * @param time clock and waiting
 * @param prompt asks for passwords
 * @param leftovers is told what would be left if the command were given up
 * @param confirmation asks whether to go on
 * @param screen who looks at what is printed
 */
public record Surroundings(
    Map<String, String> environment,
    Path home,
    Time time,
    PasswordPrompt prompt,
    Leftovers leftovers,
    Confirmation confirmation,
    Screen screen) {

  /** Where nobody looks. */
  public Surroundings(
      Map<String, String> environment,
      Path home,
      Time time,
      PasswordPrompt prompt,
      Leftovers leftovers,
      Confirmation confirmation) {
    this(environment, home, time, prompt, leftovers, confirmation, Screen.NONE);
  }

  /** Where nobody gives a command up. */
  public Surroundings(
      Map<String, String> environment, Path home, Time time, PasswordPrompt prompt) {
    this(environment, home, time, prompt, new Leftovers(), Confirmation.NOBODY);
  }

  /** Where nobody can be asked for a password. */
  public Surroundings(Map<String, String> environment, Path home, Time time) {
    this(environment, home, time, PasswordPrompt.NOBODY);
  }
}
