package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.report.gate.GateRefusal;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.view.gate.GateView;
import org.etcdbench.report.internal.write.MarkdownWriter;
import org.etcdbench.report.summary.GateAnswer;
import org.etcdbench.report.summary.Targets;

/**
 * Writes a gate decision as a Markdown section that can be appended to a CI job summary.
 *
 * @deprecated Run {@code etcd-bench gate --markdown}, or use {@link GateJson} for the data.
 */
@Deprecated(since = "0.1.0")
public final class GateMarkdown {
  private GateMarkdown() {}

  public static void write(GateReport report, Appendable out) throws IOException {
    write(GateView.of(new GateAnswer(report, Targets.NONE, false)), report.profile(), out);
  }

  /** Writes why no decision was possible. */
  public static void write(GateRefusal refusal, Appendable out) throws IOException {
    write(GateView.of(refusal), refusal.profile(), out);
  }

  private static void write(Document document, String profile, Appendable out) throws IOException {
    MarkdownWriter.write(document.titled(GateView.sectionTitle(profile)), out);
    out.append('\n');
  }
}
