package org.etcdbench.cli.console;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Asks the user whether to continue. */
public interface Confirmation {
  /** For non-interactive use. */
  Confirmation NOBODY = (question, required) -> Answer.NO_TERMINAL;

  /** The outcome of a question. */
  enum Answer {
    YES,
    NO,
    NO_TERMINAL
  }

  /**
   * Asks a question.
   *
   * @param required whether the command cannot continue without an answer. The question is then
   *     also asked if the standard streams are redirected
   */
  Answer ask(String question, boolean required);

  /** Prompts on the terminal, and accepts only "y" or "yes". The end of input declines. */
  static Answer atTerminal(String question, boolean required) {
    String prompt = question + " [y/N] ";
    Optional<String> typed =
        required
            ? Terminal.askDespiteRedirection(prompt)
            : Terminal.ask(
                "the answer",
                console -> Objects.requireNonNullElse(console.readLine("%s", prompt), ""));
    return typed
        .map(line -> Set.of("y", "yes").contains(line.strip().toLowerCase(Locale.ROOT)))
        .map(yes -> yes ? Answer.YES : Answer.NO)
        .orElse(Answer.NO_TERMINAL);
  }
}
