package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.internal.view.gate.GateView;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.summary.GateAnswer;
import org.etcdbench.report.summary.Targets;

/**
 * Writes a gate decision for a terminal, with the verdict in the first line.
 *
 * @deprecated Use {@code GateDecision.toString()} of the library, run {@code etcd-bench gate}, or
 *     use {@link GateJson} for the data.
 */
@Deprecated(since = "0.1.0")
public final class GateText {
  private GateText() {}

  /** Writes the verdict and every metric. */
  public static void write(GateReport report, Appendable out) throws IOException {
    TerminalWriter.PLAIN.writeFull(GateView.of(new GateAnswer(report, Targets.NONE, false)), out);
  }

  /** Writes the verdict, the metrics that did not pass, and advice. */
  public static void writeSummary(GateReport report, Appendable out) throws IOException {
    TerminalWriter.USUAL.writeSummary(
        GateView.of(new GateAnswer(report, Targets.NONE, false)), out);
  }
}
