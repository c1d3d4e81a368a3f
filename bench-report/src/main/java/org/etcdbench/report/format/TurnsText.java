package org.etcdbench.report.format;

import java.io.IOException;
import java.util.Optional;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.internal.view.summary.InterleavedView;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.summary.GateAnswer;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Targets;

/**
 * Writes the comparison of two interleaved variants for a terminal.
 *
 * @param decision covers the tests that are usable on both sides; empty if there are none
 * @param allUsable whether both results are complete and the decision covers all of their tests
 * @deprecated Run {@code etcd-bench run --against}, or use {@link TurnsJson} for the data.
 */
@Deprecated(since = "0.1.0")
public record TurnsText(Summary summary, Optional<GateReport> decision, boolean allUsable) {
  /** Writes the decision and the summary for a terminal that is {@code width} columns wide. */
  public void write(int width, boolean colours, Appendable out) throws IOException {
    new TerminalWriter(width, colours).writeSummary(view().document(), out);
  }

  private InterleavedView view() {
    return new InterleavedView(
        summary, decision.map(report -> new GateAnswer(report, Targets.NONE, false)), allUsable);
  }
}
