package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.load.SimulatedLoad;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Scenario;

/** Runs the trials of a search with the real load loop and trial rules, in simulated time. */
final class SimulatedSearch {
  /** Connecting, the warm-up of a trial and the reference load. */
  private static final Duration BETWEEN_TRIALS = Duration.ofSeconds(3);

  private SimulatedSearch() {}

  /**
   * Runs the search to its end, and returns how long it took.
   *
   * @param servers creates an idle server for each trial
   */
  static Duration run(
      Search search,
      List<Criterion> criteria,
      Function<SplittableRandom, KnownServer> servers,
      SplittableRandom random) {
    Duration total = Duration.ZERO;
    for (Optional<Proposal> next = search.next(); next.isPresent(); next = search.next()) {
      TrialWatch watch = new TrialWatch(next.get(), criteria);
      Scenario load =
          SimulatedLoad.open(
              next.get().perSec(), Arrival.POISSON, (double) next.get().longest().toMillis());
      RunResult run =
          new SimulatedLoad(load, servers.apply(random.split()), random.nextInt(), watch)
              .measure()
              .runs()
              .get(0);
      Trial trial = watch.trial(new MeasuredRun(run, List.of()).fellBehind());
      Duration took =
          Duration.ofNanos(run.measured().get(0).windowNs())
              .plus(BETWEEN_TRIALS)
              .plus(trial.overloaded() ? Recovery.STEADY : Duration.ZERO);
      search.ended(trial, took);
      total = total.plus(took);
    }
    return total;
  }
}
