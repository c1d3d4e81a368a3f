package org.etcdbench.report.internal.view.forecast;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.scaleout.PredictionCheck;

/** Earlier predictions beside what was measured after the change. */
public final class PredictionCheckView {
  private PredictionCheckView() {}

  public static Document of(List<PredictionCheck> checks) {
    Map<String, List<PredictionCheck>> byLoad =
        checks.stream()
            .collect(
                Collectors.groupingBy(
                    PredictionCheck::load, LinkedHashMap::new, Collectors.toList()));
    List<Block> blocks = new ArrayList<>();
    for (List<PredictionCheck> same : byLoad.values()) {
      ScenarioResult row = same.get(0).measured();
      List<Table.Line> lines = new ArrayList<>();
      same.forEach(check -> lines.add(ForecastTables.predicted(row, check.predicted())));
      lines.add(ForecastTables.measured(row));
      blocks.add(ForecastTables.table("Writes to the leader, " + same.get(0).load(), row, lines));
    }
    String change = checks.get(0).change();
    return Document.of(
        "The earlier prediction"
            + (change.isEmpty() ? "" : " (" + change + ")")
            + ", and the outcome",
        blocks);
  }
}
