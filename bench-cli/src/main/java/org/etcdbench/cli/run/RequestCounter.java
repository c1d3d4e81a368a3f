package org.etcdbench.cli.run;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/** Shows how many of a fixed number of requests are done, and estimates how long the rest take. */
final class RequestCounter implements RunListener {
  /** An earlier rate says more about the start of the load than about the cluster. */
  private static final Duration RATE_KNOWN_AFTER = Duration.ofSeconds(1);

  private final LiveStatus status;
  private final Time time;
  private volatile @Nullable Count current;

  private record Count(LongAdder done, long total, long startedNs) {}

  RequestCounter(LiveStatus status, Time time) {
    this.status = status;
    this.time = time;
  }

  @Override
  public RequestListener requests(Scenario scenario, IterationResult.Kind kind) {
    if (kind != IterationResult.Kind.MEASUREMENT
        || !(scenario.measurement().length() instanceof IterationLength.Requests total)) {
      return RequestListener.NONE;
    }
    LongAdder done = new LongAdder();
    current = new Count(done, total.count(), time.nanoTime());
    status.phase(
        () -> Units.number(done.sum()) + " of " + Units.number(total.count()) + " requests done");
    return (call, outcome, responseNs) -> done.increment();
  }

  /** The time until the last request; empty while no rate is known. */
  Optional<Duration> left() {
    Count count = current;
    if (count == null) {
      return Optional.empty();
    }
    long done = count.done().sum();
    long elapsedNs = time.nanoTime() - count.startedNs();
    return done == 0 || elapsedNs < RATE_KNOWN_AFTER.toNanos()
        ? Optional.empty()
        : Optional.of(
            Duration.ofNanos(Math.round((double) elapsedNs * (count.total() - done) / done)));
  }

  @Override
  public void runEnded(Scenario scenario, RunResult run, BenchResult soFar) {
    current = null;
  }
}
