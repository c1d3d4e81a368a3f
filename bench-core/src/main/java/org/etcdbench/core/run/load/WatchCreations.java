package org.etcdbench.core.run.load;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.load.record.IterationRecorder;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.load.watch.Watchers;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;

/**
 * The times that the watchers of single keys took to be confirmed.
 *
 * @param iteration lasts from the first request to the last confirmation
 */
public record WatchCreations(IterationResult iteration, List<IntervalRecording> intervals) {
  private static final Duration TICK = Duration.ofMillis(10);

  public WatchCreations {
    intervals = List.copyOf(intervals);
  }

  /**
   * Creates this many watchers, and waits for them.
   *
   * @throws ClusterException if a stream fails, a guard stops the load, or no watch is confirmed
   *     for the timeout
   */
  static WatchCreations measure(
      Watchers watchers, int count, List<Connection> connections, Limits limits, Time time)
      throws ClusterException, InterruptedException {
    IterationRecorder recorder = new IterationRecorder();
    AtomicLong lastNs = new AtomicLong();
    AtomicInteger confirmed = new AtomicInteger();
    Instant startedAt = time.now();
    long startedNs = time.nanoTime();
    watchers.watchKeysOver(
        connections,
        (row, dueNs, sentNs, doneNs) -> {
          recorder.record(Outcome.OK, sentNs - startedNs, doneNs - sentNs, doneNs - sentNs, 0);
          lastNs.accumulateAndGet(doneNs - startedNs, Math::max);
          confirmed.incrementAndGet();
        });
    while (confirmed.get() < count) {
      Optional<String> stop = limits.clusterStop().get().or(watchers::lost);
      if (stop.isPresent()) {
        throw new ClusterException(stop.get());
      }
      if (time.nanoTime() - startedNs - lastNs.get() > limits.requestTimeout().toNanos()) {
        throw new ClusterException(unconfirmed(confirmed.get(), count, limits.requestTimeout()));
      }
      time.sleep(TICK);
    }
    IterationRecording all = recorder.finish();
    return new WatchCreations(
        IterationResult.measurement(
            1, startedAt, Math.max(1, lastNs.get()), all.outcomes(), all.errorTexts()),
        all.intervals());
  }

  private static String unconfirmed(int confirmed, int count, Duration timeout) {
    return "the members confirmed "
        + confirmed
        + " of "
        + count
        + " watches, and no other within "
        + Durations.format(timeout)
        + ": they may limit the streams of a connection, or a proxy may be buffering the streams";
  }
}
