package org.etcdbench.core.observe.logs;

import org.etcdbench.core.fault.internal.Fault;
import org.etcdbench.core.fault.internal.Symptom;

/** A line of one member that reports a fault. */
record FaultLine(Symptom symptom, LogEntry entry, LogClock.Place place) {
  Fault fault() {
    return symptom.fault();
  }
}
