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

  /** The command for a result in its original directory. */
  public static String of(BenchResult result) {
    return command(result).text();
  }

  /** The command for a result in this directory. */
  public static ResultCommand of(BenchResult result, Path directory) {
    return command(result, directory.toString());
  }

  /** Rewrites the resume commands in a text to use the result's current directory. */
  public static String locate(String text, BenchResult result, Path directory) {
    return text.replace(of(result), of(result, directory).text());
  }

  static ResultCommand command(BenchResult result) {
    return command(result, folder(result) + result.id());
  }

  /** The new result is saved beside the original, so {@code --out} is not needed. */
  private static ResultCommand command(BenchResult result, String directory) {
    ResultCommand cluster = ResultCommand.clusterOf(result).without("--out");
    return cluster.bare().with(OPTION, directory).followedBy(cluster);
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
