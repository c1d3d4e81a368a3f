package org.etcdbench.cli.results;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.Baselines;
import org.etcdbench.runner.Acceptance;
import org.etcdbench.runner.ResultFiles;

/**
 * Saves results as a named baseline.
 *
 * @param paths result directories or {@code run.json} files
 */
record BaselinePin(String name, List<Path> paths, Messages messages) {
  BaselinePin {
    paths = List.copyOf(paths);
  }

  /**
   * Saves the baseline and returns the exit code.
   *
   * @throws UsageException if the name is invalid, or a result could not be found again by its
   *     directory name
   */
  int pin() {
    List<BenchResult> results = paths.stream().map(ResultFiles::load).toList();
    List<String> bad =
        results.stream()
            .flatMap(
                result -> Acceptance.objection(result).map(why -> result.id() + " " + why).stream())
            .toList();
    if (!bad.isEmpty()) {
      bad.forEach(problem -> messages.err().println(problem + ", so it cannot be a baseline"));
      return ExitCode.INVALID;
    }
    if (!Baselines.isName(name)) {
      throw new UsageException(
          "--pin: the name must contain only letters, digits, '_', '.' and '-', got: '"
              + name
              + "'");
    }
    List<ResultLocation> places = paths.stream().map(ResultLocation::of).toList();
    for (int i = 0; i < places.size(); i++) {
      if (!places.get(i).hasStandardFileName()) {
        throw new UsageException(
            "--pin: the result must be a directory, or the run.json in it, got: " + paths.get(i));
      }
    }
    if (places.stream().map(ResultLocation::folder).distinct().count() > 1) {
      throw new UsageException("--pin: the results must be in the same directory");
    }
    List<String> names = places.stream().map(ResultLocation::name).distinct().sorted().toList();
    // a damaged file is bad input, unlike a failure to write it
    Acceptance.stored(places.get(0).folder());
    try {
      new Baselines(places.get(0).folder()).pin(name, names);
    } catch (IOException e) {
      throw new FailedException(String.valueOf(e.getMessage()), e);
    }
    messages.progress("Baseline \"" + name + "\" set to " + String.join(", ", names));
    return ExitCode.OK;
  }
}
