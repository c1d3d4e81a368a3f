package org.etcdbench.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.cli.benchmark.NearMisses;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.PromptInterruptedException;
import org.etcdbench.cli.console.StandardStreams;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.console.Verbosity;
import org.etcdbench.cli.help.CommandList;
import org.etcdbench.cli.options.HostOptions;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.access.SecretArguments;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.util.NoCacheException;
import org.etcdbench.core.util.Units;
import org.etcdbench.runner.RunRefusedException;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses arguments, runs the command and maps its outcome to an exit code. */
final class Cli {
  /** An option of etcdctl that no command has. */
  private static final String PASSWORD = "--password";

  private static final Pattern LONG_OPTION = Pattern.compile("--[a-z][a-z-]*");

  private final Surroundings surroundings;
  private final PrintWriter out;
  private final PrintWriter help;
  private final PrintWriter err;

  Cli(Surroundings surroundings, StandardStreams streams) {
    this(surroundings, streams.out(), streams.help(), streams.err());
  }

  Cli(Surroundings surroundings, PrintWriter out, PrintWriter err) {
    this(surroundings, out, out, err);
  }

  private Cli(Surroundings surroundings, PrintWriter out, PrintWriter help, PrintWriter err) {
    this.out = out;
    this.help = help;
    this.err = err;
    this.surroundings = surroundings;
  }

  private CommandLine printing(CommandLine commands) {
    return NumberOptions.register(commands)
        .setOut(out)
        .setErr(err)
        .setParameterExceptionHandler(this::usage)
        .setExecutionExceptionHandler(handler());
  }

  int run(String... args) {
    return run(() -> {}, args);
  }

  /**
   * Runs a command and returns its exit code.
   *
   * @param requireCleanup called before a command that must clean up if it is interrupted
   */
  int run(Runnable requireCleanup, String... args) {
    int code;
    try {
      String[] words = HostOptions.keepingFileNames(args);
      code =
          printing(Commands.neededBy(surroundings, words))
              .setExecutionStrategy(parsed -> execute(parsed, requireCleanup))
              .execute(words);
    } catch (OutOfMemoryError e) {
      // the command's objects are unreachable now, so there is enough heap to print
      err.println(
          "out of memory: this command needs more than the "
              + Units.bytes(Runtime.getRuntime().maxMemory())
              + " of Java heap available; increase the heap, for example with ETCD_BENCH_JAVA_OPTS=-Xmx2g");
      code = ExitCode.FAILED;
    }
    out.flush();
    err.flush();
    return code;
  }

  /** Builds the full command tree, for generating documentation. */
  CommandLine commandLine() {
    return printing(Commands.all(surroundings));
  }

  private int execute(ParseResult parsed, Runnable requireCleanup) {
    CommandSpec root = parsed.commandSpec();
    CommandLine commandLine = root.commandLine();
    if (Verbosity.quiet(root) && Verbosity.verbose(root)) {
      throw new ParameterException(commandLine, "-q and -v are mutually exclusive");
    }
    commandLine.setOut(help);
    Integer helped = CommandLine.executeHelpRequest(parsed);
    help.flush();
    commandLine.setOut(out);
    if (helped != null) {
      return helped;
    }
    if (Commands.needsCleanup(parsed)) {
      requireCleanup.run();
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  private int usage(ParameterException e, String[] args) {
    CommandSpec command = e.getCommandLine().getCommandSpec();
    if (command.findOption("--password-file") != null
        && Stream.of(args)
            .anyMatch(arg -> arg.equals(PASSWORD) || arg.startsWith(PASSWORD + "="))) {
      err.println(
          "--password is not supported, because other users can read a command's arguments;"
              + " use --password-file, set ETCD_BENCH_PASSWORD, or omit it to be prompted");
    } else {
      err.println(withoutPassword(String.valueOf(e.getMessage()), e, args));
      nearMiss(command, List.of(args))
          .or(() -> commandForTask(e))
          .or(() -> listWithCommas(command, List.of(args)))
          .ifPresentOrElse(err::println, () -> UnmatchedArgumentException.printSuggestions(e, err));
    }
    err.println("Try '" + command.qualifiedName() + " --help'.");
    return ExitCode.USAGE;
  }

  private Optional<String> commandForTask(ParameterException e) {
    if (e.getCommandLine().getParent() != null
        || !(e instanceof UnmatchedArgumentException unknown)) {
      return Optional.empty();
    }
    return unknown.getUnmatched().stream()
        .findFirst()
        .flatMap(word -> CommandList.hint(word, surroundings.screen().program()));
  }

  /** A hint for {@code --members 3 5 7}, whose further numbers are taken for operands. */
  private static Optional<String> listWithCommas(CommandSpec command, List<String> words) {
    OptionSpec members = command.findOption("--members");
    List<String> sizes =
        words.stream()
            .dropWhile(word -> !word.equals("--members"))
            .skip(1)
            .takeWhile(word -> word.matches("\\d,?"))
            .map(word -> word.replace(",", ""))
            .toList();
    return members != null && members.isMultiValue() && sizes.size() > 1
        ? Optional.of("List the sizes with commas: --members " + String.join(",", sizes))
        : Optional.empty();
  }

  /** Gives no hint if a word may be a password, because a hint repeats the command line. */
  private Optional<String> nearMiss(CommandSpec command, List<String> words) {
    return new NearMisses(surroundings.screen().program())
        .hint(
            Optional.of(command).filter(one -> one.parent() != null).map(CommandSpec::name),
            SecretArguments.hidden(words))
        .filter(
            hint ->
                words.stream()
                    .noneMatch(
                        word ->
                            word.startsWith("--user")
                                || word.startsWith(PASSWORD + "=")
                                || word.equals(PASSWORD)));
  }

  /**
   * Masks an unmatched argument after {@code --user NAME}, because it may be a password, unless it
   * has the form of an option without a value.
   */
  private static String withoutPassword(String message, ParameterException e, String[] args) {
    String shown = message;
    if (e instanceof UnmatchedArgumentException unmatched) {
      for (int i = 0; i + 2 < args.length; i++) {
        if (args[i].equals("--user")
            && !LONG_OPTION.matcher(args[i + 2]).matches()
            && unmatched.getUnmatched().contains(args[i + 2])) {
          shown = shown.replace("'" + args[i + 2] + "'", "'" + Secrets.HIDDEN + "'");
        }
      }
    }
    return shown;
  }

  private IExecutionExceptionHandler handler() {
    return (Exception e, CommandLine command, ParseResult result) -> {
      boolean refused = e instanceof UsageException || e instanceof RunRefusedException;
      if (e instanceof PromptInterruptedException) {
        // the cursor is still behind the question
        err.println();
      }
      // an interrupted read of an input file is reported as a file that cannot be read
      if (e instanceof InterruptedException
          || e instanceof PromptInterruptedException
          || (refused && Thread.currentThread().isInterrupted())) {
        err.println("interrupted");
        return ExitCode.INTERRUPTED;
      }
      if (refused) {
        err.println(
            e instanceof RunRefusedException run
                ? run.message(new TypedOptions(command.getParseResult())::describe)
                : e.getMessage());
        DiagnoseHint.of(command, surroundings.screen().program()).ifPresent(err::println);
        nearMiss(command.getCommandSpec(), result.originalArgs()).ifPresent(err::println);
        return ExitCode.USAGE;
      }
      if (e instanceof FailedException
          || e instanceof ClusterException
          || e instanceof NoCacheException) {
        err.println(e.getMessage());
        if (Verbosity.verbose(command.getCommandSpec())) {
          Stream.iterate(e.getCause(), Objects::nonNull, Throwable::getCause)
              .forEach(cause -> err.println("  caused by " + cause));
        }
        return ExitCode.FAILED;
      }
      err.println("This is a bug in etcd-bench; please report it with the stack trace below.");
      e.printStackTrace(err);
      return ExitCode.BUG;
    };
  }
}
