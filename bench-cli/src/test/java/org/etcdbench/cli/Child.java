package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.JavaProcess;
import org.etcdbench.testing.tier.Components;

/** Runs the CLI in a child process. */
final class Child implements AutoCloseable {

  private final Process process;
  private final boolean leadsGroup;
  private final Path out;
  private final Path err;

  private Child(Process process, boolean leadsGroup, Path out, Path err) {
    this.process = process;
    this.leadsGroup = leadsGroup;
    this.out = out;
    this.err = err;
  }

  /** Starts a command whose output goes to files in this directory. */
  static Child start(Path directory, String... args) throws IOException, InterruptedException {
    return start(directory, Map.of(), args);
  }

  /** Starts a command with additional environment variables. */
  static Child start(Path directory, Map<String, String> environment, String... args)
      throws IOException, InterruptedException {
    return start(Main.class, directory, environment, args);
  }

  /** Starts an arbitrary main class. */
  static Child start(Class<?> main, Path directory, Map<String, String> environment, String... args)
      throws IOException, InterruptedException {
    List<String> prefix = prefix();
    List<String> command = new ArrayList<>(prefix);
    command.addAll(JavaProcess.command(main, args));
    Path out = directory.resolve("stdout");
    Path err = directory.resolve("stderr");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
    builder.environment().putAll(environment);
    Process process = builder.start();
    return new Child(process, !prefix.isEmpty(), out, err);
  }

  /**
   * Restores SIGINT, which children of a background build would ignore, and creates a process group
   * that can be signalled like a terminal's.
   */
  private static List<String> prefix() throws IOException, InterruptedException {
    List<String> prefix = List.of("env", "--default-signal=INT,TERM", "setsid");
    return canStartPrograms(prefix) ? prefix : List.of();
  }

  /** Ends the test unless {@code env} can restore signals, which macOS and older Linux cannot. */
  static void requireDefaultSignals() throws IOException, InterruptedException {
    Components.require(
        canStartPrograms(List.of("env", "--default-signal=INT")),
        "env lacks --default-signal, which needs GNU coreutils 8.31");
  }

  private static boolean canStartPrograms(List<String> prefix)
      throws IOException, InterruptedException {
    List<String> probe = new ArrayList<>(prefix);
    probe.add("true");
    Process probed =
        new ProcessBuilder(probe)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    return probed.waitFor(Await.LIMIT.toSeconds(), TimeUnit.SECONDS) && probed.exitValue() == 0;
  }

  /** Whether the child has its own process group. */
  boolean leadsGroup() {
    return leadsGroup;
  }

  String out() {
    return read(out);
  }

  String err() {
    return read(err);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the child has used some CPU time in the given measured iteration. */
  void awaitIteration(int number) throws InterruptedException {
    await("iteration " + number, () -> iterations() >= number);
    Duration before = cpu();
    await("work on it", () -> cpu().minus(before).toMillis() >= 300);
    assertThat(err()).doesNotContain("INVALID").endsWith("Iteration   1: ");
  }

  private long iterations() {
    return err().lines().filter(line -> line.startsWith("Iteration   1: ")).count();
  }

  private Duration cpu() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private void await(String what, BooleanSupplier condition) throws InterruptedException {
    Await.until(
        what,
        () -> {
          assertThat(process.isAlive()).as("it runs; stderr:%n%s", err()).isTrue();
          return condition.getAsBoolean();
        });
  }

  /** Sends a signal to the child, but not to its process group. */
  void signal(String name) throws IOException, InterruptedException {
    kill(name, process.pid());
  }

  /** Sends SIGINT to the whole process group, including members, as Ctrl-C does. */
  void pressCtrlC() throws IOException, InterruptedException {
    kill("INT", -process.pid());
  }

  private static void kill(String name, long id) throws IOException, InterruptedException {
    // use the shell built-in, because a minimal system has no kill binary
    Process kill = new ProcessBuilder("sh", "-c", "kill -s " + name + " -- " + id).start();
    assertThat(kill.waitFor()).as("exit code of kill").isZero();
  }

  /** Asserts that the child exits within the limit, and returns its exit code. */
  int exitWithin(Duration limit) throws InterruptedException {
    assertThat(process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS))
        .as("it ends within %s; stderr:%n%s", limit, err())
        .isTrue();
    return process.exitValue();
  }

  /** The processes whose command line names this directory. */
  static List<String> processesOf(Path directory) {
    return ProcessHandle.allProcesses()
        .flatMap(handle -> handle.info().commandLine().stream())
        .filter(line -> line.contains("--data-dir=" + directory))
        .toList();
  }

  @Override
  public void close() {
    process.destroyForcibly();
    process.onExit().join();
  }
}
