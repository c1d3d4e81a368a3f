package org.etcdbench.report.summary;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;

/** Builds the command that resumes an unfinished result. */
public final class ResumeCommand {
  private static final String OPTION = "--resume";
  private static final String DEFAULT_FOLDER = "results";

  private ResumeCommand() {}

  /** The command for a result in this directory. */
  public static ResultCommand of(BenchResult result, Path directory) {
    return command(result, directory.toString());
  }

  /** Points a command that resumes the result at its current directory; others stay unchanged. */
  public static ResultCommand locate(ResultCommand command, BenchResult result, Path directory) {
    boolean resumes = command.value(OPTION).equals(command(result).value(OPTION));
    return resumes ? resuming(directory.toString(), command) : command;
  }

  static ResultCommand command(BenchResult result) {
    return command(result, folder(result) + result.id());
  }

  /** The new result is saved beside the original, so {@code --out} is not needed. */
  private static ResultCommand command(BenchResult result, String directory) {
    return resuming(directory, ResultCommand.clusterOf(result).without("--out"));
  }

  private static ResultCommand resuming(String directory, ResultCommand command) {
    return command.bare().with(OPTION, directory).followedBy(command.without(OPTION));
  }

  /** The parent directory of the result, with a trailing slash. */
  private static String folder(BenchResult result) {
    Optional<String> besideResumed =
        Stream.ofNullable(result.profile().invocation())
            .flatMap(invocation -> invocation.arguments().stream())
            .filter(argument -> OPTION.equals(argument.option()))
            .map(
                argument ->
                    String.valueOf(argument.value()).replaceFirst("[^/]+(/run\\.json)?/*$", ""))
            .findFirst();
    return ResultCommand.clusterOf(result)
        .value("--out")
        .map(out -> out.endsWith("/") ? out : out + "/")
        .or(() -> besideResumed)
        .orElse(DEFAULT_FOLDER + "/");
  }
}
