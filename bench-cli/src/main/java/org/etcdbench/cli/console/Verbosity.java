package org.etcdbench.cli.console;

import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The {@code -q} and {@code -v} options. */
public final class Verbosity {
  private static final String QUIET = "--quiet";
  private static final String VERBOSE = "--verbose";

  private Verbosity() {}

  /** Adds both options to a command and its subcommands. */
  public static void addTo(CommandSpec command) {
    command.addOption(
        OptionSpec.builder("-q", QUIET)
            .description(
                "Suppress progress output. Results, warnings, errors and notices about what is done to an existing cluster are still printed.")
            .build());
    command.addOption(
        OptionSpec.builder("-v", VERBOSE)
            .description("Print each step of a run, and the underlying causes of a failure.")
            .build());
    command.subcommands().values().forEach(below -> addTo(below.getCommandSpec()));
  }

  public static boolean quiet(CommandSpec command) {
    return given(command, QUIET);
  }

  public static boolean verbose(CommandSpec command) {
    return given(command, VERBOSE);
  }

  private static boolean given(CommandSpec command, String option) {
    return Stream.iterate(
            command.root().commandLine().getParseResult(),
            Objects::nonNull,
            ParseResult::subcommand)
        .anyMatch(parsed -> parsed.hasMatchedOption(option));
  }
}
