package org.etcdbench.core.observe.probe;

import java.util.OptionalLong;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;

/**
 * Times one probe request. Failures are timed like successes, because cluster monitoring reports
 * them separately.
 */
final class Probe implements Completion {
  private final String member;
  private final Time time;
  private final long sentNs;
  private volatile OptionalLong doneNs = OptionalLong.empty();

  /** Starts the timer. */
  Probe(String member, Time time) {
    this.member = member;
    this.time = time;
    this.sentNs = time.nanoTime();
  }

  String member() {
    return member;
  }

  long sentNs() {
    return sentNs;
  }

  /** The latency, or the time elapsed so far if the probe is pending. */
  long tookNs(long nowNs) {
    return doneNs.orElse(nowNs) - sentNs;
  }

  @Override
  public void succeeded() {
    doneNs = OptionalLong.of(time.nanoTime());
  }

  @Override
  public void failed(Outcome outcome, String message) {
    succeeded();
  }
}
