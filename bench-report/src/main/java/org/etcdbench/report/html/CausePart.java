package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.report.chart.SplitBar;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.compare.TimeParts;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Figure;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.view.summary.ValueLabels;
import org.etcdbench.report.table.BottleneckColumns;
import org.etcdbench.report.table.Row;

/** Shows where the time of requests went, and what the bottleneck was concluded from. */
final class CausePart {
  private CausePart() {}

  /** Empty where nobody looked for causes. */
  static Optional<Section> of(Reading reading) {
    if (reading.rows().allMatch(row -> row.result().foundCause().isEmpty())) {
      return Optional.empty();
    }
    List<Block> blocks = new ArrayList<>();
    List<Figure> drawings = split(reading);
    if (!drawings.isEmpty()) {
      blocks.add(new Block.Plots(drawings));
    }
    blocks.add(
        new RowTable(reading)
            .figures(BottleneckColumns.ALL)
            .table("Supporting metrics", "Each value is the median of all runs."));
    return Optional.of(
        new Section(
            "cause",
            "Bottleneck",
            "Breakdown of mean latency, and resource usage of the members and the host.",
            blocks));
  }

  /** A drawing for each test of which members tell it; a part has the same colour in all. */
  private static List<Figure> split(Reading reading) {
    List<String> names =
        reading
            .rows()
            .flatMap(row -> TimeParts.of(row.result()).milliseconds().keySet().stream())
            .distinct()
            .toList();
    List<Figure> drawings = new ArrayList<>();
    for (Reading.Group group : reading.groups()) {
      List<SplitBar.Row> rows = new ArrayList<>();
      for (Row row : group.rows()) {
        Map<String, Double> ms = TimeParts.of(row.result()).milliseconds();
        if (!ms.isEmpty()) {
          List<SplitBar.Part> parts =
              names.stream()
                  .map(name -> new SplitBar.Part(name, ms.getOrDefault(name, 0.0)))
                  .toList();
          rows.add(new SplitBar.Row(ValueLabels.value(reading.key(), row.value()), parts));
        }
      }
      if (!rows.isEmpty()) {
        SplitBar chart = new SplitBar(group.name() + ", mean latency", Unit.MS, rows, null);
        drawings.add(new Figure(chart, "split-" + drawings.size()));
      }
    }
    return drawings;
  }
}
