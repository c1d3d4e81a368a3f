package org.etcdbench.report.summary;

import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.Timeouts;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.util.Results;

/** Bounds what the pauses of the load generator can have done to the requests of one run. */
public final class PausedRun {
  /** A busy machine causes shorter pauses in any run. */
  private static final long FLOOR_NS = 100_000_000;

  /** The floor in a test that the generator spoiled. */
  private static final long SPOILED_FLOOR_NS = 10_000_000;

  /** A request waits for the pause, and then for the burst that follows it. */
  private static final int DELAY_FACTOR = 2;

  /**
   * The delays in a backlog fall evenly from the length of the pause to nothing, so half of its
   * requests wait for over half of the pause. The rest of the factor is a margin.
   */
  private static final double BACKLOG_FACTOR = 2.2;

  /** At a utilization of 90%, a backlog lasts for ten times the pause. */
  private static final int MAX_BACKLOG_FACTOR = 10;

  private final Scenario test;
  private final RunResult run;
  private final long floorNs;
  private final long longestNs;
  private final double pausedNs;

  /** Watch events outnumber the requests of their test. */
  private final double perRequest;

  private PausedRun(
      Scenario test, RunResult run, RunResult ofTest, GeneratorPauses pauses, long floorNs) {
    this.test = test;
    this.run = run;
    this.floorNs = floorNs;
    this.longestNs = pauses.longestNs();
    GeneratorPauses.Hiccups hiccups = pauses.hiccups();
    long late = floorNs == FLOOR_NS ? hiccups.over10Ms() : hiccups.over1Ms();
    this.pausedNs =
        Math.max(
            (double) longestNs, (double) pauses.elapsedNs() * late / Math.max(1, hiccups.looks()));
    this.perRequest = Math.max(1, (double) requests(run) / Math.max(1, requests(ofTest)));
  }

  /**
   * Empty if the generator had no notable pause in this run.
   *
   * @param row the test or one of its parts
   * @param test see {@link #testOf}
   */
  public static Optional<PausedRun> of(ScenarioResult row, ScenarioResult test, RunResult run) {
    long floorNs =
        Results.has(row.verdict().findings(), Finding.Code.GENERATOR_LIMITED)
            ? SPOILED_FLOOR_NS
            : FLOOR_NS;
    RunResult ofTest =
        test.runs().stream().filter(one -> one.run() == run.run()).findFirst().orElse(run);
    return ofTest
        .observations()
        .flatMap(Observations::generatorPauses)
        .filter(pauses -> pauses.longestNs() >= floorNs)
        .map(pauses -> new PausedRun(test.scenario(), run, ofTest, pauses, floorNs));
  }

  /** The row that has the observations of this one: its test if it is a part, or else itself. */
  public static ScenarioResult testOf(BenchResult result, ScenarioResult row) {
    if (!row.scenario().partOfAnother()) {
      return row;
    }
    return result.scenarios().stream()
        .filter(whole -> whole.scenario().parts().contains(row.scenario()))
        .findFirst()
        .orElse(row);
  }

  /** The total length of the pauses. */
  double pausedNs() {
    return pausedNs;
  }

  /** The most that a pause added to one request. */
  long longestDelayNs() {
    return DELAY_FACTOR * longestNs;
  }

  /** A faster request was not delayed. A backlog, however, also causes short delays. */
  long shortestDelayNs() {
    return isOpen() ? 0 : floorNs / 2;
  }

  /** The number of requests that the pauses can have delayed. */
  long delayed() {
    if (!isOpen()) {
      // each pause holds one request of each client
      long pauses = 1 + (long) ((pausedNs - longestNs) / floorNs);
      return (long) Math.ceil(test.clients().orElse(0) * pauses * perRequest);
    }
    long slow =
        run.measured().stream()
            .flatMap(iteration -> iteration.outcomes().stream())
            .mapToLong(outcome -> outcome.response().countAbove(longestNs / 2))
            .sum();
    double windowsNs = run.measured().stream().mapToLong(IterationResult::windowNs).sum();
    double due = requests(run) * pausedNs / Math.max(1, windowsNs);
    return (long)
        Math.ceil(Math.max(due, Math.min(BACKLOG_FACTOR * slow, MAX_BACKLOG_FACTOR * due)));
  }

  /** The number of requests that can have timed out only because of a pause. */
  public long timeouts() {
    long all =
        run.measured().stream()
            .flatMap(iteration -> iteration.outcomes().stream())
            .mapToLong(Timeouts::count)
            .sum();
    return reachesTimeout() ? Math.min(all, delayed()) : 0;
  }

  /** Whether a pause can have left the backlog of a load that fell behind. */
  boolean explainsBacklog() {
    return run.ok().maxNs() <= longestDelayNs();
  }

  /** Whether a pause can have caused this finding of the run. */
  public boolean explains(Finding finding) {
    return switch (finding.code()) {
      case OVERLOADED -> explainsBacklog();
      case NO_ANSWER, TIMED_OUT -> reachesTimeout();
      default -> false;
    };
  }

  private boolean reachesTimeout() {
    return longestDelayNs() >= test.timeout().toNanos();
  }

  private boolean isOpen() {
    return test.load() instanceof OpenLoad;
  }

  private static long requests(RunResult run) {
    return run.measured().stream().mapToLong(IterationResult::requests).sum();
  }
}
