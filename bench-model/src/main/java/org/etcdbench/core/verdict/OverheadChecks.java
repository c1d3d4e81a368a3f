package org.etcdbench.core.verdict;

import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.BusiestThread;
import org.etcdbench.core.result.derived.DriverOverhead;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.util.Units;

/**
 * Reports a latency of which a large part is the driver's own work, however idle the driver was.
 */
public final class OverheadChecks {
  private OverheadChecks() {}

  public static Optional<Finding> of(ScenarioResult row) {
    return DriverOverhead.of(row).map(overhead -> finding(row, overhead));
  }

  private static Finding finding(ScenarioResult row, DriverOverhead overhead) {
    // one client that sent the same requests without a pause would exceed the thread's limit
    boolean invalid = overhead.pct() > BusiestThread.LIMIT_PCT;
    return new Finding(
        invalid ? Code.GENERATOR_DOMINATES : Code.GENERATOR_OVERHEAD,
        String.format(
            Locale.ROOT,
            "the generator's own work accounts for up to %.0f%% of the mean latency (%.1f of %.1f ms)%s",
            overhead.pct(),
            overhead.cpuNs() / Units.NS_PER_MS,
            overhead.meanLatencyNs() / Units.NS_PER_MS,
            remedy(row)));
  }

  private static String remedy(ScenarioResult row) {
    if (row.runs().stream()
        .flatMap(run -> run.findings().stream())
        .anyMatch(finding -> finding.code() == Code.TLS_FALLBACK)) {
      return "; for faster TLS, see docs/guides/existing-cluster.md";
    }
    return row.scenario().driver() == DriverKind.JETCD ? "; the lean driver does less work" : "";
  }
}
