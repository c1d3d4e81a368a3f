package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.EarlierResults;
import org.etcdbench.report.util.Results;

/**
 * Explains runs that were stopped for slow reads. Their figures are invalid, but their members'
 * timings are not.
 */
final class StoppedRuns {
  private StoppedRuns() {}

  /** Names the slow members; empty if there are none, or the runs ended before that was known. */
  static Optional<String> slowMembers(Comparison comparison) {
    Predicate<Comparison.Row> earlier = EarlierResults.in(comparison);
    return ComparedRows.of(comparison)
        .filter(
            row ->
                Results.findings(row.result())
                    .anyMatch(finding -> finding.code() == Finding.Code.PROBE_LATENCY))
        .sorted(Comparator.comparing(earlier::test))
        .flatMap(row -> slowMembers(QuorumRun.of(row.result()), earlier.test(row)).stream())
        .findFirst();
  }

  private static Optional<String> slowMembers(List<QuorumRun> runs, boolean earlier) {
    SlowMembers slow =
        SlowMembers.in(
            runs.stream().filter(run -> !run.throttled()).map(QuorumRun::quorum).toList());
    if (slow.isEmpty()) {
      return Optional.empty();
    }
    QuorumText text = runs.get(runs.size() - 1).text(slow);
    return Optional.of(
        earlier
            ? "In the earlier result, " + String.join(", and ", text.clauses()) + "."
            : text.cause().orElseGet(text::evidence) + " " + text.ownClients());
  }
}
