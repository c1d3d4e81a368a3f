package org.etcdbench.cli.imports;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.report.NextStep;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.quorum.Explanation;
import org.etcdbench.report.view.detail.ReportContext;

/** Leads from an imported loss to a measurement of the user's own cluster. */
final class ClusterAdvice {
  private ClusterAdvice() {}

  /** Empty unless writes became slower than the member count can explain. */
  static Optional<Document> of(BenchResult imported, String program) {
    if (Explanation.of(ReportContext.of(imported).comparison()).doubts().isEmpty()) {
      return Optional.empty();
    }
    NextStep step = NextStep.predict(program, Optional.empty(), lightWriteMs(imported));
    return Optional.of(Document.of("", List.of(new Block.Verbatim(step.label(), step.command()))));
  }

  /** The largest cluster's lowest mean, which is closest to that of a light load; 0 if unknown. */
  private static double lightWriteMs(BenchResult imported) {
    List<ScenarioResult> writes =
        imported.scenarios().stream()
            .filter(row -> row.scenario().operation() == Operation.PUT && row.verdict().valid())
            .toList();
    int largest = writes.stream().mapToInt(row -> row.scenario().members()).max().orElse(0);
    return writes.stream()
        .filter(row -> row.scenario().members() == largest)
        .mapToDouble(row -> Metrics.LATENCY_MEAN.of(Measured.of(row)) / Units.NS_PER_MS)
        .filter(Double::isFinite)
        .min()
        .orElse(0);
  }
}
