package org.etcdbench.core.load;

import java.util.concurrent.atomic.LongAdder;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.result.ScheduleResult;

/** Follows whether one row of watchers keeps up with the writes of one window. Thread-safe. */
final class EventWindow {
  private final RequestSample sample;
  private final LongAdder late = new LongAdder();

  EventWindow(RequestSample sample) {
    this.sample = sample;
  }

  /** Notes the event of a write that was due {@code dueNs} after the start of the load. */
  void arrived(long dueNs, long latencyNs, boolean withinWindow) {
    sample.add(dueNs, latencyNs, false, 0, "");
    if (!withinWindow) {
      late.increment();
    }
  }

  /** The row's result. Its schedule consists of the writes whose events arrived. */
  LoopResult.Part result(IterationRecording events, LoopResult load) {
    long count = events.requests();
    // The wait for a slot is part of an event's start delay, and not the generator's fault.
    long waited = load.generator().openSchedule().map(ScheduleResult::waited).orElse(0L);
    ScheduleResult counts =
        new ScheduleResult(
            count, count, late.sum(), late.sum(), Math.min(count, waited), 0, null, null, null);
    Shortfall shortfall =
        Shortfall.of(sample.entries(), load.clockNs(), count, counts.okLate(), false);
    return new LoopResult.Part(events, load.generator().part(0, shortfall.addTo(counts)), null);
  }
}
