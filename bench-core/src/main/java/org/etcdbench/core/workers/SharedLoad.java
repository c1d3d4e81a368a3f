package org.etcdbench.core.workers;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;

/**
 * What a worker must know to take part in a run.
 *
 * @param position tells the run from those before; loads that run at once have the same
 * @param run number of the repetition, which arrivals depend on
 * @param keyPrefix stands before every key
 * @param pastRevision see {@link org.etcdbench.core.workload.Workload#past}
 * @param iterationLimit after which an iteration is cut off
 * @param tallied targets by which late requests are counted, for a trial; else empty
 * @param logged whether each request is remembered, for a cluster that is disturbed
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
   * How many of these workers send a scenario: each needs one of all that is shared out, and what
   * passes from client to client is timed by one clock.
   */
  public static int senders(Scenario scenario, int workers) {
    if (scenario.operation().takesTurns() || scenario.operation().endsLeasesAtOnce()) {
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
