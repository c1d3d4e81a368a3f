package org.etcdbench.report.summary.internal.run;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.report.common.internal.Results;

/**
 * Explains runs that were stopped for slow reads. Their figures are invalid, but their members'
 * timings are not.
 */
public final class StoppedRuns {
  private StoppedRuns() {}

  /** Names the slow members; empty if there are none, or the runs ended before that was known. */
  public static Optional<String> slowMembers(Stream<ScenarioResult> rows) {
    return rows.filter(
            row ->
                Results.findings(row)
                    .anyMatch(finding -> finding.code() == Finding.Code.PROBE_LATENCY))
        .flatMap(row -> slowMembers(QuorumRun.of(row)).stream())
        .findFirst();
  }

  private static Optional<String> slowMembers(List<QuorumRun> runs) {
    SlowMembers slow =
        SlowMembers.in(
            runs.stream().filter(run -> !run.throttled()).map(QuorumRun::quorum).toList());
    if (slow.isEmpty()) {
      return Optional.empty();
    }
    QuorumText text = runs.get(runs.size() - 1).text(slow);
    return Optional.of(text.cause().orElseGet(text::evidence) + " " + text.ownClients());
  }
}
