package org.etcdbench.diagnose.evidence;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Set;
import org.etcdbench.diagnose.log.LogAnalyzer;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.QueriedP99;

/** The evidence from all files so far. */
record Collected(
    Outputs outputs,
    Set<CommandFailure> failures,
    MetricsText metrics,
    Set<QueriedP99> queried,
    FioOutput disks,
    LogAnalyzer logs) {
  Collected(Instant now) {
    this(
        new Outputs(),
        new LinkedHashSet<>(),
        new MetricsText(),
        new LinkedHashSet<>(),
        new FioOutput(),
        new LogAnalyzer(now));
  }

  /** Judges the p99s that other tools computed. */
  void checkP99s(Conclusions found) {
    disks.check(found);
    QueriedP99.check(queried, found);
  }
}
