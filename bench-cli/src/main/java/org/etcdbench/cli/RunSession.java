package org.etcdbench.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.Benchmark;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.workers.Crew;

/** Finds the members that a plan is measured on, and keeps what came of it. */
final class RunSession {
  private final Surroundings surroundings;
  private final ClusterOptions cluster;
  private final PrintWriter err;
  private final Consumer<String> say;
  private Optional<Crew> crew = Optional.empty();

  /**
   * For one command.
   *
   * @param err gets warnings
   * @param say gets what is done besides measuring
   */
  RunSession(
      Surroundings surroundings, ClusterOptions cluster, PrintWriter err, Consumer<String> say) {
    this.surroundings = surroundings;
    this.cluster = cluster;
    this.err = err;
    this.say = say;
  }

  /** What is measured. */
  interface Measuring {
    Benchmark.End run(Session session) throws InterruptedException;
  }

  /** What is done with a directory for a result; returns the exit code. */
  interface Work {
    int with(ResultStore store) throws ClusterException, IOException, InterruptedException;
  }

  /** Asks whether to begin, unless the command line says yes or nobody is there. */
  void confirm() {
    boolean first = !cluster.workers().further(surroundings.environment());
    if (first && !cluster.safety().yes() && !surroundings.confirmation().ask("Start?")) {
      throw new FailedException("not started; nothing was written", null);
    }
  }

  /**
   * Makes a directory for a result. Of several workers the first does, and the others do as it
   * says.
   *
   * @throws FailedException if something cannot be written there
   */
  int keeping(Plan plan, Path folder, String name, Work work)
      throws ClusterException, InterruptedException {
    return new WorkerSession(surroundings, cluster, say)
        .run(
            plan,
            name,
            workers -> {
              crew = workers;
              return keeping(folder, name, work);
            });
  }

  private int keeping(Path folder, String name, Work work)
      throws ClusterException, InterruptedException {
    try (ResultStore store = ResultStore.create(folder, surroundings.time().now(), name)) {
      return work.with(store);
    } catch (IOException | UncheckedIOException e) {
      throw notKept("result", e);
    }
  }

  /** Something that is measured cannot be written to a disk. */
  static FailedException notKept(String what, Exception e) {
    Throwable cause = e instanceof UncheckedIOException ? e.getCause() : e;
    String why = cause == null ? "unknown" : String.valueOf(cause.getMessage());
    return new FailedException("the " + what + " could not be kept: " + why, e);
  }

  /** Measures, and keeps what there is after each run. */
  Benchmark.End measure(Plan plan, ResultStore store, RunListener progress, Measuring measuring)
      throws ClusterException, IOException, InterruptedException {
    Clusters clusters = new Clusters(surroundings, cluster, say);
    try (ClusterProvider provider = clusters.provider(plan, store)) {
      return measuring.run(
          new Session(
                  store.id(),
                  provider,
                  Version.text(),
                  surroundings.time(),
                  RunListener.both(progress, new Keeper(store, err, surroundings.time())))
              .leading(crew));
    }
  }

  /** The same, and serves its requests to Prometheus meanwhile, if there is an address. */
  Benchmark.End measure(
      Plan plan,
      ResultStore store,
      RunListener progress,
      Optional<InetSocketAddress> served,
      Measuring measuring)
      throws ClusterException, IOException, InterruptedException {
    if (served.isEmpty()) {
      return measure(plan, store, progress, measuring);
    }
    try (LiveMetrics live = new LiveMetrics(served.get(), surroundings.time(), say)) {
      Benchmark.End end = measure(plan, store, RunListener.both(progress, live), measuring);
      if (end.result().status() == BenchResult.Status.COMPLETE) {
        live.awaitLastScrape();
      }
      return end;
    }
  }
}
