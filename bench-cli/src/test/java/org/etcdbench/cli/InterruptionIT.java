package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.JavaProcess;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the process ends after Ctrl-C or SIGTERM. */
class InterruptionIT {

  @TempDir private Path directory;

  private Child start(String... leftovers) throws Exception {
    Child child = Child.start(IgnoresInterrupts.class, directory, Map.of(), leftovers);
    Await.until("it", () -> child.err().contains(IgnoresInterrupts.READY));
    return child;
  }

  @Test
  @SystemTest
  void saysWhatACommandMayLeaveThatDoesNotEndInTime() throws Exception {
    try (Child child = start("keys may be left under /etcd-bench/x/")) {
      child.signal("INT");

      assertThat(child.exitWithin(Await.LIMIT)).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(child.err().lines())
          .containsExactly(
              "ready",
              "stays",
              "forced exit: the command did not stop within 1 s; keys may be left under /etcd-bench/x/");
    }
  }

  @Test
  @SystemTest
  void forcesAnExitEvenWithoutLeftovers() throws Exception {
    try (Child child = start()) {
      child.signal("TERM");

      assertThat(child.exitWithin(Await.LIMIT)).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(child.err().lines()).endsWith("forced exit: the command did not stop within 1 s");
    }
  }

  @Test
  @QuickSystemTest
  void aSignalEndsACommandWhoseReaderHasStopped() throws Exception {
    // the script is larger than a pipe's buffer
    Process process =
        new ProcessBuilder(JavaProcess.command(Main.class, "completion", "bash")).start();
    try {
      Await.until("output", () -> hasOutput(process));
      process.toHandle().destroy();

      assertThat(process.waitFor(Interruption.LIMIT.toSeconds() / 2, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).isEqualTo(ExitCode.INTERRUPTED);
    } finally {
      process.destroyForcibly();
    }
  }

  private static boolean hasOutput(Process process) {
    try {
      return process.getInputStream().available() > 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @CsvSource({"logs, INT", "import, TERM", "run, TERM"})
  @QuickSystemTest
  void aCommandWithNothingToCleanUpEndsWhileItWaitsForInput(String command, String signal)
      throws Exception {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();

    // opening a pipe blocks until the command has opened it too
    try (Child child = Child.start(directory, command, pipe.toString());
        OutputStream input = Files.newOutputStream(pipe)) {
      input.write('{');
      child.signal(signal);

      assertThat(child.exitWithin(Interruption.LIMIT.dividedBy(2))).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(child.err().lines()).isSubsetOf("interrupted");
    }
  }
}
