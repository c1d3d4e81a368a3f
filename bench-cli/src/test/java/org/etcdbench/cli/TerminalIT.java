package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cli.console.Confirmation;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Leftovers;
import org.etcdbench.cli.console.PasswordPrompt;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.TestTerminal;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures real members, and checks what a terminal of 12 lines shows. */
class TerminalIT {
  private static final String TITLE = "etcd \\d[\\d.]+, 1 member";
  private static final String CLOCK = ".*\\d\\d:\\d\\d:\\d\\d (left|longer than expected): .*";

  private TestTerminal terminal = new TestTerminal(80, 12);

  @TempDir private Path directory;

  private int run(String... options) throws IOException {
    Path profile =
        Files.writeString(
            directory.resolve("short.yaml"),
            """
            members: 1
            runs: 2
            generator-warmup: 0s
            warmup: { iterations: 0 }
            measurement: { iterations: 1, requests: 100 }
            scenarios: [{ operation: put }]
            """);
    String[] args =
        Stream.concat(
                Stream.of(
                    "run",
                    profile.toString(),
                    "--out=" + directory.resolve("results"),
                    "--work-dir=" + directory.resolve("work")),
                Stream.of(options))
            .toArray(String[]::new);
    Surroundings surroundings =
        new Surroundings(
            System.getenv(),
            Repo.root(),
            Time.SYSTEM,
            PasswordPrompt.NOBODY,
            new Leftovers(),
            Confirmation.NOBODY,
            terminal.screen());
    return new Cli(surroundings, terminal.streams()).run(args);
  }

  private List<String> everShown() {
    return terminal.history().stream().flatMap(List::stream).distinct().toList();
  }

  @Test
  void aRunShowsItsProgressAndLeavesOneSummary() throws IOException {
    assertThat(run()).as(terminal.received()).isIn(ExitCode.OK, ExitCode.INVALID);

    assertThat(everShown())
        .anyMatch(row -> row.startsWith("Run 1 of 2") && row.matches(CLOCK))
        .anyMatch(row -> row.startsWith("Run 2 of 2") && row.matches(CLOCK))
        .noneMatch(row -> row.contains("?["));
    assertThat(terminal.rows()).filteredOn(row -> row.matches(TITLE)).hasSize(1);
    assertThat(terminal.rows())
        .noneMatch(row -> row.startsWith("Run ") || row.contains("1 of 2 runs"));
    assertThat(terminal.isTicking()).isFalse();
  }

  @Test
  @QuickSystemTest
  void aRunIsSavedWhileItsTerminalIsStopped() throws IOException {
    terminal = TestTerminal.stopped(80, 12);

    assertThat(run("--runs=1")).isIn(ExitCode.OK, ExitCode.INVALID);

    Path result = directory.resolve("results/latest");
    assertThat(ResultStore.loadSummary(result).status()).isEqualTo(Status.COMPLETE);
    assertThat(result.resolve("report.html")).exists();
    terminal.resume();
    assertThat(terminal.rows()).filteredOn(row -> row.matches(TITLE)).hasSize(1);
    assertThat(terminal.rows()).noneMatch(row -> row.matches(CLOCK));
  }

  @Test
  @QuickSystemTest
  void aFailureErasesTheDisplay() throws IOException {
    assertThat(run("-p", "etcd.args=--no-such-flag"))
        .as(terminal.received())
        .isEqualTo(ExitCode.FAILED);

    assertThat(everShown()).anyMatch(row -> row.matches(CLOCK));
    assertThat(terminal.rows()).noneMatch(row -> row.matches(CLOCK));
    assertThat(terminal.isTicking()).isFalse();
  }

  @Test
  @QuickSystemTest
  void quietShowsNoProgress() throws IOException {
    assertThat(run("--quiet", "--runs=1")).isIn(ExitCode.OK, ExitCode.INVALID);

    assertThat(terminal.rows()).anyMatch(row -> row.matches(TITLE));
    assertThat(everShown()).noneMatch(row -> row.matches(CLOCK));
  }
}
