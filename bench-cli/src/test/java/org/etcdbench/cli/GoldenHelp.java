package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;

/** Compares help output with golden files; {@code -Dgolden.write} updates them. */
final class GoldenHelp {
  private static final Path DIRECTORY = Path.of("src/test/resources/org/etcdbench/cli/help");

  private GoldenHelp() {}

  /** Asserts that the output is exactly the named golden file. */
  static void assertIsPrinted(CliRun run, String name) throws IOException {
    run.endsWith(ExitCode.OK);
    assertThat(run.err()).isEmpty();
    Path file = DIRECTORY.resolve(name + ".txt");
    if (System.getProperty("golden.write") != null) {
      Files.writeString(file, run.out());
    }
    assertThat(run.out()).isEqualTo(Files.readString(file));
  }
}
