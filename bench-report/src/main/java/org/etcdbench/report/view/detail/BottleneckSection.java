package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.Cause;
import org.etcdbench.report.chart.SplitBar;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.compare.Bottlenecks;
import org.etcdbench.report.compare.Growth;
import org.etcdbench.report.compare.TimeParts;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;

/** Shows the breakdown of latency and the evidence for each bottleneck. */
public final class BottleneckSection {
  private BottleneckSection() {}

  /** Empty if bottlenecks were not analyzed. */
  public static Optional<Section> of(ReportContext context) {
    if (context.rows().allMatch(row -> row.result().foundCause().isEmpty())) {
      return Optional.empty();
    }
    RowTable table = new RowTable(context);
    BottleneckColumns.ALL.forEach(column -> table.figures(column, column.inTexts()));
    table.texts(
        Table.Head.text("bottleneck"), row -> String.join(", ", Bottlenecks.labels(row.result())));
    List<Block> blocks = new ArrayList<>();
    blocks.add(new Block.Graphic(() -> split(context), List.of()));
    blocks.add(table.build("Supporting metrics", "Each value is the median of all runs."));
    blocks.addAll(CheckSection.items(evidence(context)));
    return Optional.of(
        new Section(
            "cause",
            "Bottleneck",
            "Breakdown of mean latency, and resource usage of the members and the host.",
            blocks));
  }

  /** One chart per test with member metrics. Each part has the same color in every chart. */
  private static List<Block> split(ReportContext context) {
    List<String> names =
        context
            .rows()
            .flatMap(row -> TimeParts.of(row.result()).milliseconds().keySet().stream())
            .distinct()
            .toList();
    List<Figure> figures = new ArrayList<>();
    for (ReportContext.Group group : context.groups()) {
      List<SplitBar.Row> rows = new ArrayList<>();
      for (Row row : group.rows()) {
        Map<String, Double> ms = TimeParts.of(row.result()).milliseconds();
        if (!ms.isEmpty()) {
          List<SplitBar.Part> parts =
              names.stream()
                  .map(
                      name ->
                          new SplitBar.Part(
                              name, TimeParts.shortName(name), ms.getOrDefault(name, 0.0)))
                  .toList();
          rows.add(new SplitBar.Row(context.value(row), parts));
        }
      }
      if (!rows.isEmpty()) {
        SplitBar chart = new SplitBar(group.name() + ", mean latency", Unit.MS, rows, null);
        figures.add(Figure.of(chart, "split-" + figures.size()));
      }
    }
    return figures.isEmpty() ? List.of() : List.of(new Block.Plots(figures));
  }

  /** Each explanation once, after the rows that it applies to. */
  private static List<String> evidence(ReportContext context) {
    Map<String, List<String>> rowsByText = new LinkedHashMap<>();
    for (ReportContext.Group group : context.groups()) {
      for (Row row : group.rows()) {
        rowsByText
            .computeIfAbsent(evidence(group.rows().get(0), row), text -> new ArrayList<>())
            .add(context.name(group, row));
      }
    }
    rowsByText.remove("");
    List<String> items = new ArrayList<>();
    rowsByText.forEach((text, rows) -> items.add(String.join("; ", rows) + ". " + text + "."));
    if (context.rows().map(Row::result).anyMatch(Bottlenecks::byQuota)) {
      items.add("The CPU quota is a limit of the test setup, not a bottleneck in etcd.");
    }
    return items;
  }

  private static String evidence(Row base, Row row) {
    Optional<Cause> cause = row.result().foundCause();
    return Stream.of(
            cause
                .filter(
                    found -> found.kind() != Cause.Kind.NONE && found.kind() != Cause.Kind.UNKNOWN)
                .filter(found -> !Bottlenecks.byQuota(row.result()))
                .map(Cause::text),
            cause.map(Cause::timeSplit),
            Growth.of(base.result(), row.result())
                .map(growth -> "Compared with " + base.value() + ": " + growth))
        .flatMap(Optional::stream)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(". "));
  }
}
