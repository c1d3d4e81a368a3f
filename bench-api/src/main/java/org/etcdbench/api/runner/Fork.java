package org.etcdbench.api.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.Benchmark;
import org.etcdbench.core.run.Forks;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.Session;

/**
 * That this process measures one repetition for another, which puts them together. The environment
 * says so, as the command line is the other's.
 *
 * @param repetition its number, from 1
 * @param folder where its result is wanted
 */
public record Fork(int repetition, Path folder) {
  private static final String REPETITION = "ETCD_BENCH_FORK";
  private static final String FOLDER = "ETCD_BENCH_FORK_DIR";

  /** What the environment says; empty if this process measures for itself. */
  public static Optional<Fork> of(Map<String, String> environment) {
    String repetition = environment.get(REPETITION);
    String folder = environment.get(FOLDER);
    return repetition == null || folder == null
        ? Optional.empty()
        : Optional.of(new Fork(Integer.parseInt(repetition), Path.of(folder)));
  }

  /**
   * Its benchmark. The parent's checkpoint is two levels above the folder; see {@link ForkRunner}.
   */
  Benchmark benchmark(Plan plan, Session session) {
    Path checkpoint = folder.resolve("../..").resolve(ResultStore.RUN_JSON);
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

  /** Has this thread interrupted, as by Ctrl-C, when nobody is left who wants the result. */
  void endWithParent(Thread command) {
    ProcessHandle.current()
        .parent()
        .ifPresent(
            parent -> {
              var unused = parent.onExit().thenRun(command::interrupt);
            });
  }

  /** Says it to a process that is about to start. */
  void addTo(Map<String, String> environment) {
    environment.put(REPETITION, Integer.toString(repetition));
    environment.put(FOLDER, folder.toString());
  }
}
