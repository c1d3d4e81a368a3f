package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Symptom;

/** Finds a member that receives the signal to stop more often than maintenance explains. */
final class RepeatedStops {
  /** An upgrade, a new certificate and a changed flag may each need a restart. */
  private static final int MIN_STOPS = 4;

  /** The kubelet waits for up to 5 minutes before each restart. */
  private static final Duration WINDOW = Duration.ofMinutes(30);

  private static final Symptom SYMPTOM =
      Symptom.of(Fault.RESTARTS)
          .titled("something outside etcd stopped a member repeatedly")
          .advising(
              "Unless you restarted it, find what sends the signal. In Kubernetes, read the kubelet's log and the pod's events for failed probes, and check that the kubelet and the container runtime use the same cgroup driver. Otherwise read the journal of its service.");

  private final Consumer<FaultLine> report;
  private final Deque<FaultLine> recent = new ArrayDeque<>();
  private int unreported;

  RepeatedStops(Consumer<FaultLine> report) {
    this.report = report;
  }

  /** Takes the line with which a member reports the signal. */
  void take(LogEntry entry, LogClock.Place place) {
    recent.removeIf(earlier -> !earlier.place().isWithin(WINDOW, place));
    recent.add(new FaultLine(SYMPTOM, entry, place));
    unreported = Math.min(unreported + 1, recent.size());
    if (recent.size() == MIN_STOPS) {
      recent.stream().skip(MIN_STOPS - unreported).forEach(report);
      recent.removeFirst();
      unreported = 0;
    }
  }

  /** Forgets the stops so far, which may be those of another member. */
  void clear() {
    recent.clear();
  }
}
