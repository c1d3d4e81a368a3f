package org.etcdbench.diagnose.log;

import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Symptom;

/** A line of one member that reports a fault. */
record FaultLine(Symptom symptom, LogEntry entry, LogClock.Place place) {
  Fault fault() {
    return symptom.fault();
  }
}
