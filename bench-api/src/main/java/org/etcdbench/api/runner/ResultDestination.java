package org.etcdbench.api.runner;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.core.cluster.binary.EtcdBinaries;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.Benchmark;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.time.Time;

/** Where one result goes: a new directory in the results folder, or nowhere. */
final class ResultDestination implements Closeable {

  private final String id;
  private final Path directory;
  private final Optional<ResultStore> store;
  private final RunOptions options;

  private ResultDestination(
      String id, Path directory, Optional<ResultStore> store, RunOptions options) {
    this.id = id;
    this.directory = directory;
    this.store = store;
    this.options = options;
  }

  static ResultDestination open(Optional<Path> folder, String name, RunOptions options)
      throws IOException {
    Time time = options.time();
    if (folder.isPresent()) {
      ResultStore store = ResultStore.create(folder.get(), time.now(), name);
      return new ResultDestination(store.id(), store.directory(), Optional.of(store), options);
    }
    String id = ResultStore.id(time.now(), name);
    Path scratch =
        EtcdBinaries.defaultCacheDir(options.environment())
            .resolve("library")
            .resolve(id + "-" + Long.toHexString(time.nanoTime()));
    return new ResultDestination(id, scratch, Optional.empty(), options);
  }

  String id() {
    return id;
  }

  /** For certificates, and for the logs of members that do not start. It may not exist yet. */
  Path directory() {
    return directory;
  }

  ResultStore store() {
    return store.orElseThrow();
  }

  RunListener checkpointer(Consumer<String> warnings) {
    return store
        .<RunListener>map(
            open -> new ResultCheckpointer(open, warnings, options.time(), options::withInvocation))
        .orElseGet(() -> new RunListener() {});
  }

  /** Saves a result with its reports, and points {@code latest} to it. */
  RunOutcome save(Benchmark.End end, Consumer<String> warnings) {
    BenchResult result = options.withInvocation(end.result());
    RunOutcome unsaved = new RunOutcome(result, end.failed(), Optional.empty(), List.of());
    if (store.isEmpty() || !unsaved.measured()) {
      return unsaved;
    }
    try {
      List<String> errors = ResultFiles.write(result, store.get(), warnings);
      Path latest = directory.resolveSibling(LatestLink.NAME);
      if (!LatestLink.pointTo(directory) && Files.exists(latest)) {
        warnings.accept(
            latest + " still names an earlier result; remove it, so that runs can create the link");
      }
      return new RunOutcome(result, end.failed(), Optional.of(directory), errors);
    } catch (IOException e) {
      return new RunOutcome(
          result, end.failed(), Optional.empty(), List.of(ResultFiles.notSaved(e)));
    }
  }

  /** Saves only what the parent of a forked repetition reads. */
  RunOutcome handToParent(Benchmark.End end) throws IOException {
    store().finish(end.result());
    return new RunOutcome(end.result(), end.failed(), Optional.of(directory), List.of());
  }

  @Override
  public void close() throws IOException {
    if (store.isPresent()) {
      store.get().close();
    }
  }
}
