package org.etcdbench.diagnose.evidence;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Set;
import org.etcdbench.diagnose.log.LogAnalyzer;

/** The evidence from all files so far. */
record Collected(
    Outputs outputs,
    Set<CommandFailure> failures,
    MetricsText metrics,
    FioOutput disks,
    LogAnalyzer logs) {
  Collected(Instant now) {
    this(
        new Outputs(),
        new LinkedHashSet<>(),
        new MetricsText(),
        new FioOutput(),
        new LogAnalyzer(now));
  }
}
