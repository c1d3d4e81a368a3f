package org.etcdbench.core.workers;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;

/**
 * The settings that a worker needs to take part in a run.
 *
 * @param position distinguishes this run from earlier ones; equal for concurrent loads
 * @param run the repetition number, which seeds arrivals
 * @param pastRevision see {@link org.etcdbench.core.workload.Workload#past}
 * @param iterationLimit the maximum length of an iteration
 * @param tallied the SLOs for counting late requests in a capacity trial; otherwise empty
 * @param logged whether to log each request, for a disturb run
 */
public record SharedLoad(
    int position,
    Scenario scenario,
    int run,
    String keyPrefix,
    long pastRevision,
    Duration iterationLimit,
    List<Slo> tallied,
    boolean logged) {
  /**
   * The number of workers that can share a scenario. Each needs at least one of the connections,
   * clients, watchers and consumable keys. Operations timed across clients, and watchers of single
   * keys, need a single clock.
   */
  public static int senders(Scenario scenario, int workers) {
    if (scenario.operation().takesTurns()
        || scenario.operation().endsLeasesAtOnce()
        || scenario.keyWatches().isPresent()) {
      return 1;
    }
    LongStream keys =
        scenario.kinds().stream()
            .filter(kind -> kind.operation().usesUpKeys())
            .mapToLong(kind -> kind.data().keySpace());
    LongStream counts =
        LongStream.of(
            workers,
            scenario.load().conns(),
            scenario.clients().orElse(workers),
            scenario.watchers() == 0 ? workers : scenario.watchers());
    return (int) LongStream.concat(keys, counts).min().orElseThrow();
  }
}
