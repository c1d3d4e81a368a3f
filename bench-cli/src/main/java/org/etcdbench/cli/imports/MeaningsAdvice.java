package org.etcdbench.cli.imports;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.Invocation.Argument;
import org.etcdbench.imports.UnknownWord;
import org.etcdbench.report.summary.ResultCommand;

/** Suggests the {@code import} command that gives unknown words their meanings. */
final class MeaningsAdvice {
  static final String OPTION = "--as";

  /** Keeps the command readable. The next run asks for the remaining words. */
  private static final int MAX_WORDS = 12;

  private MeaningsAdvice() {}

  /**
   * Returns the advice, whose last line is the command; empty without words.
   *
   * @param typed the arguments of the user's command
   */
  static List<String> lines(List<UnknownWord> unknown, List<Argument> typed, String program) {
    List<UnknownWord> words = unknown.stream().distinct().limit(MAX_WORDS).toList();
    if (words.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    if (words.stream().anyMatch(word -> word.kind() == UnknownWord.Kind.HEADING)) {
      lines.add("To say what a column holds, replace ROLE with operation, members, clients,");
      lines.add("qps, latency_mean_ms, variant, run, ignore or another role from --help:");
    }
    if (words.stream().anyMatch(word -> word.kind() == UnknownWord.Kind.CELL)) {
      lines.add("To say what a cell means, replace VALUE with put, range, leader, all, a");
      lines.add("number or another value from --help, or with ignore to skip its rows:");
    }
    lines.add("  " + command(words, typed).text(program));
    return lines;
  }

  private static ResultCommand command(List<UnknownWord> words, List<Argument> typed) {
    List<Argument> arguments = new ArrayList<>(typed);
    for (UnknownWord word : words) {
      arguments.removeIf(argument -> explains(argument, word));
      String placeholder = word.kind() == UnknownWord.Kind.HEADING ? "ROLE" : "VALUE";
      arguments.add(new Argument(OPTION, word.text() + "=" + placeholder));
    }
    return ResultCommand.stored(new Invocation("import", arguments, List.of()));
  }

  private static boolean explains(Argument argument, UnknownWord word) {
    String value = String.valueOf(argument.value());
    return OPTION.equals(argument.option())
        && value.lastIndexOf('=') == word.text().length()
        && value.startsWith(word.text());
  }
}
