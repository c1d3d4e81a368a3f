package org.etcdbench.runner;

import com.google.common.collect.Comparators;
import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.PprofKind;

/**
 * A short extra run that collects CPU and heap profiles, and whose measurements are discarded. It
 * has its own members, because {@code --enable-pprof} also turns on Go's mutex profiling.
 *
 * @param directory the result directory
 */
record PprofRun(Plan plan, Session session, Path directory) {

  private static final Duration MAX_WARMUP = Duration.ofSeconds(1);
  private static final Duration MIN_TIME_PER_TEST = Duration.ofSeconds(2);

  /** Go takes 100 samples per CPU second, so this gives about 1,000 for each busy CPU. */
  private static final Duration TOTAL_TIME = Duration.ofSeconds(10);

  /** Adds profiles to saved results. These stay valid, so a failure is only a warning. */
  static void collectAll(
      List<Job> jobs,
      List<ResultDestination> destinations,
      RunOptions options,
      RunnerListener listener)
      throws InterruptedException {
    boolean anySideCompacts = jobs.stream().anyMatch(job -> job.plan().compacts());
    // the CPU limits and SSH connections of the measurement are closed by now
    ClusterFactory factory = new ClusterFactory(options, Optional.empty(), anySideCompacts);
    try (Closer closer = Closer.create()) {
      List<PprofRun> runs = new ArrayList<>();
      for (Job measured : jobs) {
        ResultDestination to = destinations.get(runs.size());
        listener.progress("Saved " + to.directory() + "; adding CPU and heap profiles in pprof/");
        Job job = new Job(measured.name(), planFor(measured.plan()), measured.site());
        runs.add(new PprofRun(job.plan(), factory.open(job, to, listener, closer), to.directory()));
      }
      int tests = jobs.get(0).plan().scenarios().size();
      for (int test = 0; test < tests; test++) {
        listener.progress("Profiling test " + (test + 1) + " of " + tests + " (not scored)");
        for (PprofRun run : runs) {
          run.collect(test);
        }
      }
    } catch (ClusterException | IOException e) {
      listener.warning("Profiling stopped early: " + e.getMessage());
    }
  }

  private static Plan planFor(Plan measured) {
    Duration perTest =
        Comparators.max(MIN_TIME_PER_TEST, TOTAL_TIME.dividedBy(measured.scenarios().size()));
    return new Plan(
        measured.source(),
        measured.scenarios().stream().map(test -> shortened(test, perTest)).toList(),
        1,
        measured.etcdVersion(),
        Stream.concat(measured.etcdArgs().stream(), Stream.of("--enable-pprof")).toList(),
        measured.maxErrorPct(),
        Duration.ZERO,
        measured.iterationLimit(),
        measured.security(),
        measured.observe(),
        measured.stopRules(),
        measured.machine(),
        FreshMembers.TEST,
        false,
        false,
        measured.etcdEnv(),
        null,
        null);
  }

  private static Scenario shortened(Scenario test, Duration limit) {
    boolean needsFullLength = !test.phases().isEmpty() || test.operation().waitsForLeases();
    return test.with(
        test.load(),
        oneIteration(test.warmup(), MAX_WARMUP),
        oneIteration(test.measurement(), needsFullLength ? Plan.LONGEST_RUN : limit));
  }

  /** A request count is kept, so that the heaps of two builds are compared after equal work. */
  private static Iterations oneIteration(Iterations all, Duration limit) {
    IterationLength length = all.length();
    if (length instanceof IterationLength.Time time) {
      length = new IterationLength.Time(Comparators.min(time.duration(), limit));
    } else if (length instanceof IterationLength.Steady) {
      length = new IterationLength.Time(limit);
    }
    return new Iterations(Math.min(1, all.count()), length);
  }

  /** Profiles one test on new members, because a heap profile covers the life of a process. */
  private void collect(int index) throws ClusterException, IOException, InterruptedException {
    Scenario test = plan.scenarios().get(index);
    PprofCollector collector = new PprofCollector(session.time());
    Session observed = session.reportingTo(collector);
    Benchmark.End end = new Benchmark(plan.with(List.of(test)), observed).run();
    if (end.result().status() == BenchResult.Status.INTERRUPTED || Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (end.failed().isPresent()) {
      throw new ClusterException(end.failed().get());
    }
    collector.save(directory.resolve(PprofKind.DIRECTORY).resolve(test.id()));
  }
}
