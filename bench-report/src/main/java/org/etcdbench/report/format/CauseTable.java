package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.Cause;
import org.etcdbench.report.compare.Bottlenecks;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Growth;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.table.BottleneckColumns;
import org.etcdbench.report.table.Row;
import org.etcdbench.report.table.RowColumn;
import org.etcdbench.report.table.RowGroup;
import org.etcdbench.report.text.MarkdownTable;

/**
 * What held the scenarios of a comparison back, side by side, and below it the evidence. One thread
 * writes one table.
 */
final class CauseTable {
  private static final int REMARK_WIDTH = 24;
  private static final int INDENT = 2;

  private final Comparison comparison;
  private final List<RowGroup> groups;
  private final List<Row> rows;
  private final List<RowColumn> figures;

  CauseTable(Comparison comparison) {
    this.comparison = comparison;
    this.groups = RowGroup.of(comparison);
    this.rows = groups.stream().flatMap(group -> group.rows().stream()).toList();
    this.figures =
        BottleneckColumns.ALL.stream()
            .filter(RowColumn::inTexts)
            .filter(column -> rows.stream().anyMatch(row -> !column.cell(row).isEmpty()))
            .toList();
  }

  /**
   * Writes the table, or nothing where no cause was looked for.
   *
   * @throws IOException if {@code out} does
   */
  static void write(Comparison comparison, Appendable out) throws IOException {
    new CauseTable(comparison).write(out);
  }

  private void write(Appendable out) throws IOException {
    if (isEmpty()) {
      return;
    }
    out.append("\nBottlenecks, by " + comparison.key().label() + "\n");
    Wrap.writeProse(legend(), out);
    out.append('\n');
    grid().of(groups).write(out);
    writeEvidence(out);
  }

  /** Whether no cause was looked for. */
  boolean isEmpty() {
    return rows.stream().allMatch(row -> row.result().foundCause().isEmpty());
  }

  private ComparisonGrid grid() {
    return new ComparisonGrid(
        comparison.key().label(),
        figures.stream().map(Column::of).toList(),
        "bottleneck",
        row -> Wrap.at(String.join(", ", Bottlenecks.labels(row.result())), REMARK_WIDTH),
        pair -> "");
  }

  /** The table for a pull request or a wiki. */
  MarkdownTable markdown() {
    return grid().markdown(groups);
  }

  /** What its columns mean; empty where it has none. */
  String legend() {
    return figures.stream().map(RowColumn::legend).collect(Collectors.joining("; "));
  }

  private void writeEvidence(Appendable out) throws IOException {
    Map<String, List<String>> rowsBySentence = evidence();
    if (rowsBySentence.isEmpty()) {
      return;
    }
    out.append('\n');
    for (Map.Entry<String, List<String>> sentence : rowsBySentence.entrySet()) {
      out.append(String.join("; ", sentence.getValue())).append(":\n");
      Wrap.write("", INDENT, sentence.getKey(), Wrap.PROSE_WIDTH, out);
    }
  }

  /** Each sentence once, with the rows that it is true of. */
  Map<String, List<String>> evidence() {
    Map<String, List<String>> rowsBySentence = new LinkedHashMap<>();
    for (RowGroup group : groups) {
      for (Row row : group.rows()) {
        String name =
            Stream.of(group.label(), comparison.key().label() + " " + row.value())
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining(", "));
        evidence(group.rows().get(0), row)
            .ifPresent(
                text -> rowsBySentence.computeIfAbsent(text, t -> new ArrayList<>()).add(name));
      }
    }
    return rowsBySentence;
  }

  private static Optional<String> evidence(Row base, Row row) {
    Optional<Cause> cause = row.result().foundCause();
    String text =
        Stream.of(
                Bottlenecks.byQuota(row.result())
                    ? "Limited by the CPU quota of the test setup, not by a bottleneck in etcd"
                    : cause.filter(CauseTable::blames).map(Cause::text).orElse(""),
                cause.map(Cause::timeSplit).orElse(""),
                Growth.of(base.result(), row.result())
                    .map(growth -> "Compared with " + base.value() + ": " + growth)
                    .orElse(""))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(". "));
    return text.isEmpty() ? Optional.empty() : Optional.of(text + ".");
  }

  /** Whether it is something in particular, so that there is evidence to be told. */
  private static boolean blames(Cause cause) {
    return cause.kind() != Cause.Kind.NONE && cause.kind() != Cause.Kind.UNKNOWN;
  }
}
