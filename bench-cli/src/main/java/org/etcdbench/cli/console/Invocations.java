package org.etcdbench.cli.console;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.cluster.ssh.HostList;
import org.etcdbench.core.access.SecretArguments;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.Invocation.Argument;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.summary.ResumeCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Records a command line for a result, and adapts suggested commands to this terminal. */
public final class Invocations {
  /** Options not recorded: the password, the confirmation and output-only options. */
  private static final Set<String> OMITTED =
      Set.of(
          "--password",
          "--yes",
          "--dry-run",
          "--output",
          "--json",
          "--full",
          "--quiet",
          "--verbose");

  private static final Set<String> READING_FILES =
      Set.of("--cacert", "--cert", "--key", "--password-file", "--etcd", "--ssh-config");

  private Invocations() {}

  /** The arguments that a command was given, without secrets. */
  public static Invocation of(CommandSpec command) {
    ParseResult parsed = command.commandLine().getParseResult();
    List<Argument> arguments = new ArrayList<>();
    parsed.matchedPositionalsSet().stream()
        .flatMap(operand -> operand.originalStringValues().stream())
        .forEach(
            value -> arguments.add(new Argument(null, SecretArguments.hiddenValue("", value))));
    parsed.matchedOptionsSet().stream()
        .filter(option -> !OMITTED.contains(option.longestName()))
        .flatMap(Invocations::arguments)
        .forEach(arguments::add);
    return new Invocation(
        command.name(),
        arguments,
        arguments.stream().flatMap(Invocations::inputFiles).distinct().toList());
  }

  private static Stream<Argument> arguments(OptionSpec option) {
    String name = option.longestName();
    if (option.arity().max() == 0) {
      return Boolean.FALSE.equals(option.getValue())
          ? Stream.empty()
          : Stream.of(new Argument(name, null));
    }
    return option.originalStringValues().stream()
        // etcdctl accepts --user name:password
        .map(
            value ->
                name.equals("--user")
                    ? value.split(":", 2)[0]
                    : SecretArguments.hiddenValue(name, value))
        .map(value -> new Argument(name, value));
  }

  /** A profile may be named without its extension, and {@code --etcd} may name several files. */
  private static Stream<String> inputFiles(Argument argument) {
    String option = argument.option();
    String value = String.valueOf(argument.value());
    if ("--hosts".equals(option) && value.startsWith("@")) {
      return Stream.of(HostList.fileOf(value));
    }
    if (option != null && !READING_FILES.contains(option)) {
      return Stream.empty();
    }
    if (exists(value)) {
      return Stream.of(value);
    }
    return (option == null ? Stream.of(value + ".yaml") : Stream.of(value.split(",", -1)))
        .filter(Invocations::exists);
  }

  private static boolean exists(String file) {
    return !file.isEmpty() && new File(file).exists();
  }

  /**
   * Writes a command that these results suggest in the form for this machine. The text is empty if
   * an input file is missing or is a pipe.
   *
   * @param directories the current location of each result; may be shorter than {@code results}
   */
  static String runnable(
      ResultCommand command, List<BenchResult> results, List<Path> directories, String program) {
    ResultCommand located = command;
    for (int i = 0; i < directories.size(); i++) {
      located = ResumeCommand.locate(located, results.get(i), directories.get(i));
    }
    return hasInputs(results) ? located.text(program) : "";
  }

  /** Whether the files that these results' commands read are still there. */
  private static boolean hasInputs(List<BenchResult> results) {
    return results.stream()
        .flatMap(result -> Stream.ofNullable(result.profile().invocation()))
        .flatMap(invocation -> invocation.inputFiles().stream())
        .allMatch(file -> new File(file).isFile());
  }
}
