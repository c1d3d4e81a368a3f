package org.etcdbench.runner;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.Forks;
import org.etcdbench.core.time.Time;

/**
 * Runs each repetition in a child process and merges the results.
 *
 * @param command restarts this program with the same arguments
 */
record ForkRunner(
    Plan plan, ResultStore store, Time time, List<String> command, RunnerListener listener) {
  /** The time that a terminated child has to save its result and stop its members. */
  private static final long END_SECONDS = 60;

  /** The time for passing on the last output of a child that has ended. */
  private static final long RELAY_SECONDS = 1;

  /** The exit code of a process that ended after SIGINT or SIGTERM. */
  private static final int INTERRUPTED = 130;

  /**
   * Runs all forks. If interrupted, returns the results so far.
   *
   * @throws ClusterException if no process measured anything
   */
  Benchmark.End run() throws ClusterException, IOException {
    Instant startedAt = time.now();
    Forks forks = new Forks(plan, store.id(), startedAt);
    Path folder = store.directory().resolve("forks");
    Status status = Status.COMPLETE;
    String failure = null;
    try {
      for (int fork = 1; fork <= plan.runs() && status == Status.COMPLETE; fork++) {
        listener.progress("Process " + fork + " of " + plan.runs());
        Path own = Files.createDirectories(folder.resolve(Integer.toString(fork)));
        int code = runChild(new Fork(fork, own));
        Optional<BenchResult> measured = add(own, forks);
        // a killed process leaves a partial result
        status =
            measured
                .map(BenchResult::status)
                .filter(ended -> ended != Status.PARTIAL)
                .orElse(Status.FAILED);
        if (code == INTERRUPTED) {
          status = Status.INTERRUPTED;
        }
        if (status == Status.FAILED) {
          failure = "process " + fork + " of " + plan.runs() + " failed with exit code " + code;
        }
        Optional<BenchResult> soFar = forks.result(Status.PARTIAL, time.now());
        if (soFar.isPresent()) {
          store.checkpoint(soFar.get());
        }
      }
    } finally {
      delete(folder);
    }
    String reason = failure;
    return forks
        .result(status, time.now())
        .map(result -> new Benchmark.End(result, reason))
        .orElseThrow(
            () ->
                new ClusterException(
                    reason == null ? "interrupted before anything was measured" : reason));
  }

  private Optional<BenchResult> add(Path folder, Forks forks) throws IOException {
    try (Stream<Path> results = Files.list(folder)) {
      Optional<Path> result =
          results.filter(path -> Files.exists(path.resolve(ResultStore.RUN_JSON))).findFirst();
      if (result.isEmpty()) {
        return Optional.empty();
      }
      BenchResult measured = ResultStore.load(result.get());
      forks.add(measured);
      store.appendAll(result.get());
      saveCertificates(result.get().resolve(ClusterFactory.TLS));
      return Optional.of(measured);
    }
  }

  /** Keeps only the latest child's certificates, as an unforked run leaves one set. */
  private void saveCertificates(Path own) throws IOException {
    if (Files.exists(own)) {
      Path kept = store.directory().resolve(ClusterFactory.TLS);
      delete(kept);
      Files.move(own, kept);
    }
  }

  private int runChild(Fork fork) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    fork.addTo(builder.environment());
    Process process = builder.start();
    Thread relay = new Thread(() -> relayStderr(process), "fork-stderr");
    relay.setDaemon(true);
    relay.start();
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      return end(process);
    } finally {
      Uninterruptibles.joinUninterruptibly(relay, RELAY_SECONDS, TimeUnit.SECONDS);
    }
  }

  /** With an inherited stderr, a child could not end while the terminal is stopped. */
  private void relayStderr(Process process) {
    try (InputStream stderr = process.getErrorStream()) {
      stderr.transferTo(listener.forkStderr());
    } catch (IOException e) {
      // killing the child closes the stream
    }
  }

  /** Terminates the child, which receives Ctrl-C but not a SIGTERM sent to the parent. */
  private static int end(Process process) {
    // unlike the process, its handle leaves stderr open
    process.toHandle().destroy();
    try {
      if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
    }
    return INTERRUPTED;
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
