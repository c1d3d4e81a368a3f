package org.etcdbench.core.load;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.etcdbench.core.load.record.IterationRecording;

/**
 * Counts the requests of one type that start before or after a closed load's window. Their failures
 * are recorded, so the error rate needs their successes too. Thread-safe.
 */
final class OutsideRequests {
  private final LongAdder ok = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final LongAdder okInRampUp = new LongAdder();
  private volatile boolean failedInRampUp;

  /** The counts of all types together. */
  static OutsideRequests merge(List<OutsideRequests> kinds) {
    OutsideRequests all = new OutsideRequests();
    for (OutsideRequests kind : kinds) {
      all.ok.add(kind.ok());
      all.failed.add(kind.failed.sum());
    }
    return all;
  }

  void succeeded(boolean afterRampUp) {
    (afterRampUp ? ok : okInRampUp).increment();
  }

  void failed(boolean afterRampUp) {
    if (afterRampUp) {
      failed.increment();
    } else {
      failedInRampUp = true;
    }
  }

  /** The successes for the error rate, but not so many that it falls below the window's own. */
  long okFor(IterationRecording recorded) {
    long okWithin = recorded.ok().count();
    long failedWithin = recorded.requests() - okWithin - failed.sum();
    return Math.min(ok(), (long) ((double) failed.sum() * okWithin / Math.max(1, failedWithin)));
  }

  /** Timeouts of the first round outlast the ramp-up and are recorded; quick failures are not. */
  private long ok() {
    return ok.sum() + (failedInRampUp ? 0 : okInRampUp.sum());
  }
}
