package org.etcdbench.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.access.SecretArguments;
import org.etcdbench.core.util.ShellWords;
import picocli.CommandLine.Model.CommandSpec;

/** Repeats the command that the user typed with one more option, and without its secrets. */
public final class TypedCommand {
  private static final String END_OF_OPTIONS = "--";

  private TypedCommand() {}

  /** Adds an option of the command itself. */
  public static String with(String option, CommandSpec command, String program) {
    List<String> words = words(command);
    int end = words.indexOf(END_OF_OPTIONS);
    words.add(end < 0 ? words.size() : end, option);
    return text(program, words);
  }

  /** Adds an option that the command passes on to another. */
  public static String passingOn(String option, CommandSpec command, String program) {
    List<String> words = words(command);
    if (!words.contains(END_OF_OPTIONS)) {
      words.add(END_OF_OPTIONS);
    }
    words.add(option);
    return text(program, words);
  }

  private static List<String> words(CommandSpec command) {
    return new ArrayList<>(
        SecretArguments.hidden(command.root().commandLine().getParseResult().originalArgs()));
  }

  private static String text(String program, List<String> words) {
    return Stream.concat(Stream.of(program), words.stream())
        .map(ShellWords::quoted)
        .collect(Collectors.joining(" "));
  }
}
