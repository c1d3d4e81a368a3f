package org.etcdbench.core.verdict;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.result.CompletionRate;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.IterationResult;

/** Checks a closed load's throughput against its completions ÷ clock time. */
final class ThroughputChecks {
  /** Each client can have one request in flight at each of a window's edges. */
  private static final int EDGES = 2;

  private ThroughputChecks() {}

  /** Checks the iterations whose figures are pooled. Older results have no completion rate. */
  static Optional<Finding> of(List<IterationResult> iterations, int clients) {
    double seconds = 0;
    double reported = 0;
    double completed = 0;
    long allowed = 0;
    for (IterationResult iteration : iterations) {
      CompletionRate rate =
          iteration.recordedGenerator().map(GeneratorResult::completions).orElse(null);
      if (rate != null) {
        double clockSeconds = rate.clockNs() / NS_PER_S;
        seconds += clockSeconds;
        reported += iteration.okPerSec() * clockSeconds;
        completed += rate.okPerSec() * clockSeconds;
        allowed += (long) EDGES * clients;
      }
    }
    return Math.abs(reported - completed) > allowed
        ? Optional.of(
            new Finding(
                Finding.Code.LITTLES_LAW,
                String.format(
                    Locale.ROOT,
                    "the recorded throughput is %.1f requests/s, but the clients completed %.1f/s",
                    reported / seconds,
                    completed / seconds)))
        : Optional.empty();
  }
}
