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

/**
 * One call of the command line in this process.
 *
 * @param code its exit code
 * @param out what it printed to stdout
 * @param err what it printed to stderr; never a stack trace
 */
record CliRun(int code, String out, String err) {
  private static final Pattern STACK_FRAME = Pattern.compile("(?m)^\\s+at [\\w.$/]+\\(.*\\)$");

  /** A call on this machine, with its environment variables and the shipped profiles. */
  static CliRun run(String... args) {
    return in(new Surroundings(System.getenv(), Repo.root(), Time.SYSTEM), args);
  }

  /** A call that finds no program and no variable. */
  static CliRun runBare(String... args) {
    return in(new Surroundings(Map.of(), Repo.root(), Time.SYSTEM), args);
  }

  /** A call that finds these variables alone. */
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
   * Checks that it measured and saved a result in this directory. Exit code 13 passes only if a
   * busy machine explains every finding that makes the result invalid.
   */
  CliRun measures(Path results) {
    try {
      // a directory's name begins with its time, and the folder may hold other files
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

  /** Checks the exit code and hands on the call; what it printed explains a failure. */
  CliRun endsWith(int expected) {
    assertThat(code).as("exit code; stdout:%n%s%nstderr:%n%s", out, err).isEqualTo(expected);
    return this;
  }
}
