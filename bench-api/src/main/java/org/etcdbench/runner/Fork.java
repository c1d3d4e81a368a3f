package org.etcdbench.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.Forks;

/**
 * Identifies a child process that measures one repetition for its parent. Passed in environment
 * variables, because the child reuses the parent's command line.
 *
 * @param repetition the repetition number, starting at 1
 * @param folder where the child saves its result
 */
public record Fork(int repetition, Path folder) {
  private static final String REPETITION = "ETCD_BENCH_FORK";
  private static final String FOLDER = "ETCD_BENCH_FORK_DIR";

  /** Reads the fork from the environment; empty if this process is not a fork. */
  public static Optional<Fork> of(Map<String, String> environment) {
    String repetition = environment.get(REPETITION);
    String folder = environment.get(FOLDER);
    return repetition == null || folder == null
        ? Optional.empty()
        : Optional.of(new Fork(Integer.parseInt(repetition), Path.of(folder)));
  }

  /** Creates this fork's benchmark. */
  Benchmark benchmark(Plan plan, Session session) {
    Path checkpoint = checkpoint();
    try {
      List<BenchResult> earlier =
          plan.maxReplacements() > 0 && Files.exists(checkpoint)
              ? List.of(ResultStore.load(checkpoint))
              : List.of();
      return Forks.benchmark(plan, session, repetition, earlier);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The environment of the forks before this one; empty for the first. */
  Optional<Environment> earlierEnvironment() {
    try {
      return Files.exists(checkpoint())
          ? Optional.of(ResultStore.loadSummary(checkpoint()).environment())
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@link ForkRunner} saves what the earlier forks measured two levels above the folder. */
  private Path checkpoint() {
    return folder.resolve("../..").resolve(ResultStore.RUN_JSON);
  }

  /** Interrupts the given thread when the parent process exits. */
  void endWithParent(Thread command) {
    ProcessHandle.current()
        .parent()
        .ifPresent(
            parent -> {
              var unused = parent.onExit().thenRun(command::interrupt);
            });
  }

  /** Adds this fork's variables to a child's environment. */
  void addTo(Map<String, String> environment) {
    environment.put(REPETITION, Integer.toString(repetition));
    environment.put(FOLDER, folder.toString());
  }
}
