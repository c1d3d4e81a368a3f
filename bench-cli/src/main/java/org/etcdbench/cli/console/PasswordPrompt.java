package org.etcdbench.cli.console;

import java.util.Optional;

/** Asks the person at the terminal for a password. */
public interface PasswordPrompt {
  /** For when nobody is there to be asked. */
  PasswordPrompt NOBODY = question -> Optional.empty();

  /** The answer; empty if nobody is there. */
  Optional<String> ask(String question);

  /** Asks at the terminal of this process, if it has one. */
  static Optional<String> atTerminal(String question) {
    return Terminal.ask("the password", console -> console.readPassword("%s", question))
        .map(String::new);
  }
}
