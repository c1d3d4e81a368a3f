package org.etcdbench.core.run.prefill;

import java.time.Duration;
import org.etcdbench.core.time.Time;

/** Reports prefill progress at most every five seconds. */
final class FillProgress {
  private static final Duration PERIOD = Duration.ofSeconds(5);

  private final PrefillListener listener;
  private final Time time;
  private long reportedNs;

  FillProgress(PrefillListener listener, Time time) {
    this.listener = listener;
    this.time = time;
    this.reportedNs = time.nanoTime();
  }

  void report(double doneBytes, double totalBytes) {
    if (time.nanoTime() - reportedNs >= PERIOD.toNanos()) {
      reportedNs = time.nanoTime();
      listener.prefilling((long) Math.min(doneBytes, totalBytes), (long) totalBytes);
    }
  }
}
