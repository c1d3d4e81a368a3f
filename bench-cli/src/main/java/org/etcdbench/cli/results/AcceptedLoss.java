package org.etcdbench.cli.results;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.runner.Acceptance;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.runner.StaleLatest;
import org.jspecify.annotations.Nullable;

/**
 * Carries out {@code gate --accept}, and suggests it.
 *
 * @param path a result's directory or its {@code run.json}
 * @param baseline the directory of results; null for the one that contains the result
 */
record AcceptedLoss(Path path, @Nullable String baseline) {

  /** Accepts the result, and returns the exit code. */
  int accept(Messages messages) {
    BenchResult result = ResultFiles.load(path);
    Optional<String> objection =
        StaleLatest.refusal(path, result)
            .map(stale -> stale.what() + ": " + String.join("; ", stale.reasons()))
            .or(
                () ->
                    Acceptance.objection(result)
                        .map(why -> result.id() + " " + why + ", so it cannot be a baseline"));
    if (objection.isPresent()) {
      messages.err().println(objection.get());
      return ExitCode.INVALID;
    }
    try {
      Path saved = new Acceptance(folder(), result).store(messages::warning);
      messages.progress("Accepted " + saved + ". Later results are compared with its level.");
      return ExitCode.OK;
    } catch (IOException e) {
      throw new FailedException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * The command that accepts the result. Its paths are absolute and avoid {@code latest}, because
   * it is read in a mail or a job's log, perhaps days later.
   */
  String command(String program, BenchResult result) {
    Path folder = folder();
    return program
        + new Acceptance(folder, result)
            .directory()
            .map(saved -> " gate --accept " + quoted(saved))
            .orElseGet(
                () -> {
                  ResultLocation own = ResultLocation.of(path);
                  return " gate --baseline "
                      + quoted(folder)
                      + " --accept "
                      + quoted(own.hasStandardFileName() ? own.directory() : own.file());
                });
  }

  private Path folder() {
    return baseline == null
        ? ResultLocation.of(path).folder()
        : Path.of(baseline).toAbsolutePath().normalize();
  }

  private static String quoted(Path path) {
    return ShellWords.quoted(path.toString());
  }
}
