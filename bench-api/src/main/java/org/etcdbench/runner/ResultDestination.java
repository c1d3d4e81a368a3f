package org.etcdbench.runner;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.result.ResumeLimits;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.Failures;
import org.etcdbench.core.time.Time;
import org.etcdbench.report.summary.ResumeCommand;

/** Where one result goes: a new directory in the results folder, or nowhere. */
final class ResultDestination implements Closeable {

  private static final String SPACE_CHECK = "space-check";

  /** About the size of the smallest result with its reports. */
  private static final int MIN_SPACE_BYTES = 128 << 10;

  private final String id;
  private final Path directory;
  private final Optional<ResultStore> store;
  private final RunOptions options;
  private Optional<ResultCheckpointer> checkpointer = Optional.empty();
  private Provenance provenance = Provenance.UNKNOWN;
  private Optional<MemberSetup> setup = Optional.empty();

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

  /** Returns the directory for certificates and startup logs. It may not exist yet. */
  Path directory() {
    return directory;
  }

  ResultStore store() {
    return store.orElseThrow();
  }

  /** Writes a test file, because the reported free space ignores user quotas. */
  void requireSpace() throws IOException {
    if (store.isPresent()) {
      try {
        store.get().writeFile(SPACE_CHECK, new byte[MIN_SPACE_BYTES]);
      } catch (IOException e) {
        throw new IOException(
            e.getMessage()
                + "; nothing was measured; free some space, or choose another directory with --out",
            e);
      }
      Files.delete(directory.resolve(SPACE_CHECK));
    }
  }

  /** Sets what the saved result says about its build and its partner. */
  void setProvenance(Provenance provenance) {
    this.provenance = provenance;
  }

  /** Sets what the saved result says about its members. */
  void setSetup(MemberSetup members) {
    setup = Optional.of(members);
  }

  private BenchResult described(BenchResult result) {
    return withOrigin(options.withInvocation(result));
  }

  private BenchResult withOrigin(BenchResult result) {
    return provenance.addTo(setup.map(result::withSetup).orElse(result));
  }

  RunListener checkpointer(Consumer<String> warnings) {
    checkpointer =
        store.map(open -> new ResultCheckpointer(open, warnings, options.time(), this::described));
    return checkpointer.isPresent() ? checkpointer.get() : new RunListener() {};
  }

  /** The result up to the failed write; empty if no run ended. The last checkpoint is kept. */
  Optional<RunOutcome> abandon(UncheckedIOException failure) {
    IOException cause = Objects.requireNonNull(failure.getCause());
    return checkpointer
        .flatMap(ResultCheckpointer::latest)
        .map(soFar -> notSaved(described(failed(soFar)), Failures.leftBehind(failure), cause));
  }

  private static BenchResult failed(BenchResult soFar) {
    return new BenchResult(
        soFar.schemaVersion(),
        soFar.id(),
        BenchResult.Status.FAILED,
        soFar.startedAt(),
        soFar.endedAt(),
        soFar.profile(),
        soFar.environment(),
        soFar.scenarios(),
        soFar.capacities(),
        soFar.disturbance());
  }

  private RunOutcome notSaved(BenchResult result, Optional<String> failure, IOException cause) {
    List<String> errors = new ArrayList<>(List.of(ResultFiles.notSaved(cause)));
    if (Files.isRegularFile(directory.resolve(ResultStore.RUN_JSON))) {
      errors.add("The last checkpoint is in " + directory);
      if (options.invocation().isPresent() && ResumeLimits.obstacle(result).isEmpty()) {
        errors.add(
            "When the directory can be written again, continue with: "
                + ResumeCommand.of(result, directory).text("etcd-bench"));
      }
    }
    return new RunOutcome(result, failure, Optional.empty(), errors);
  }

  /** Saves a result with its reports, and points {@code latest} to it. */
  RunOutcome save(Benchmark.End end, Consumer<String> warnings) {
    BenchResult result = described(end.result());
    RunOutcome unsaved = new RunOutcome(result, end.failed(), Optional.empty(), List.of());
    if (store.isEmpty() || !unsaved.measured()) {
      return unsaved;
    }
    try {
      List<String> errors = new ArrayList<>(ResultFiles.write(result, store.get(), warnings));
      checkpointer
          .flatMap(ResultCheckpointer::failure)
          .ifPresent(e -> errors.add("the saved time series may be incomplete: " + e.getMessage()));
      Path latest = directory.resolveSibling(LatestLink.NAME);
      if (!LatestLink.pointTo(directory) && Files.exists(latest)) {
        warnings.accept(
            latest
                + (Files.exists(latest.resolve(ResultStore.RUN_JSON))
                    ? " still names an earlier result"
                    : " is not a link to a result")
                + "; remove it, so that runs can create the link");
      }
      return new RunOutcome(result, end.failed(), Optional.of(directory), errors);
    } catch (IOException e) {
      return notSaved(result, end.failed(), e);
    }
  }

  /** Saves only what the parent of a forked repetition reads. */
  RunOutcome handToParent(Benchmark.End end) throws IOException {
    store().finish(withOrigin(end.result()));
    return new RunOutcome(end.result(), end.failed(), Optional.of(directory), List.of());
  }

  @Override
  public void close() throws IOException {
    if (store.isPresent()) {
      store.get().close();
    }
  }
}
