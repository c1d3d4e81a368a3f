package org.etcdbench.cli.console;

import java.util.Optional;

/** Asks the user for a password. */
public interface PasswordPrompt {
  /** Never returns a password; for non-interactive use. */
  PasswordPrompt NOBODY = question -> Optional.empty();

  /** Returns the password; empty in a non-interactive session. */
  Optional<String> ask(String question);

  /** Prompts on the terminal, if this process has one. */
  static Optional<String> atTerminal(String question) {
    return Terminal.ask("the password", console -> console.readPassword("%s", question))
        .map(String::new);
  }
}
