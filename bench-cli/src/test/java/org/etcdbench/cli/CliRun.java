package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.StandardStreams;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.time.Time;

/** The exit code and output of an in-process CLI call. stderr never contains a stack trace. */
public record CliRun(int code, String out, String err) {
  private static final Pattern STACK_FRAME = Pattern.compile("(?m)^\\s+at [\\w.$/]+\\(.*\\)$");

  /** Runs with the real environment variables and the built-in profiles. */
  static CliRun run(String... args) {
    return in(new Surroundings(System.getenv(), Repo.root(), Time.SYSTEM), args);
  }

  /** Runs with an empty environment, so no external program is found. */
  public static CliRun runBare(String... args) {
    return in(new Surroundings(Map.of(), Repo.root(), Time.SYSTEM), args);
  }

  /** Runs with only the given environment variables. */
  static CliRun runWith(Map<String, String> environment, String... args) {
    return in(new Surroundings(environment, Repo.root(), Time.SYSTEM), args);
  }

  private static CliRun in(Surroundings surroundings, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    StandardStreams streams = new StandardStreams(out, err, args);
    int code = streams.end(new Cli(surroundings, streams).run(args));
    assertThat(err.toString(StandardCharsets.UTF_8)).doesNotContainPattern(STACK_FRAME);
    return new CliRun(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  /**
   * Asserts that a result was saved in the directory. Accepts exit code 13 only if a busy machine
   * explains every invalidating finding.
   */
  CliRun measures(Path results) {
    try {
      // result directories sort by timestamp; skip other files
      Path newest =
          Repo.list(results).stream()
              .filter(path -> Files.exists(path.resolve(ResultStore.RUN_JSON)))
              .reduce((earlier, later) -> later)
              .orElseThrow(() -> new AssertionError("no result; stderr:\n" + err));
      BenchResult result = ResultStore.load(newest);
      result.scenarios().forEach(BusyMachine::isTheOnlyExcuseOf);
      return endsWith(result.valid() ? ExitCode.OK : ExitCode.INVALID);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Asserts the exit code, showing the output on failure. */
  public CliRun endsWith(int expected) {
    assertThat(code).as("exit code; stdout:%n%s%nstderr:%n%s", out, err).isEqualTo(expected);
    return this;
  }
}
