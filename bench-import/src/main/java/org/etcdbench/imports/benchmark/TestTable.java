package org.etcdbench.imports.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;

/**
 * A result as the table that people compile by hand from several runs of etcd's {@code benchmark}.
 * It is Markdown, aligned for a terminal.
 */
public final class TestTable {
  private TestTable() {}

  private record Column(String heading, boolean number, Function<ScenarioResult, String> cell) {}

  public static String of(BenchResult result) {
    List<List<String>> columns =
        columns(result).stream().map(column -> cells(column, result.scenarios())).toList();
    return IntStream.range(0, columns.get(0).size())
        .mapToObj(
            line ->
                columns.stream()
                    .map(cells -> cells.get(line))
                    .collect(Collectors.joining(" | ", "| ", " |\n")))
        .collect(Collectors.joining());
  }

  private static List<Column> columns(BenchResult result) {
    List<Column> columns =
        new ArrayList<>(
            List.of(
                key("Members", true, ScenarioKey.MEMBERS),
                key("Operation", false, ScenarioKey.OPERATION),
                key("Target", false, ScenarioKey.TARGET),
                key("Consistency", false, ScenarioKey.CONSISTENCY),
                new Column(
                    "Requests",
                    true,
                    row -> Units.fixed((double) row.requests() / row.runCount(), 0)),
                key("Key size", true, ScenarioKey.KEY_SIZE),
                key("Value size", true, ScenarioKey.VALUE_SIZE),
                key("Conns", true, ScenarioKey.CONNS),
                key("Clients", true, ScenarioKey.CLIENTS),
                new Column("Mean latency (ms)", true, TestTable::meanMs),
                new Column(
                    "QPS",
                    true,
                    row -> Units.fixed(Metrics.QPS.ifSupported(Measured.of(row)), 0))));
    if (result.scenarios().stream().anyMatch(row -> row.runCount() > 1)) {
      columns.add(
          new Column("QPS error (%)", true, row -> Units.fixed(Metrics.QPS.errorPct95(row), 1)));
    }
    if (result.scenarios().stream().anyMatch(row -> !row.verdict().valid())) {
      columns.add(new Column("Verdict", false, row -> row.verdict().label()));
    }
    return columns;
  }

  private static String meanMs(ScenarioResult row) {
    return Units.fixed(Metrics.LATENCY_MEAN.ifSupported(Measured.of(row)) / Units.NS_PER_MS, 3);
  }

  private static Column key(String heading, boolean number, ScenarioKey key) {
    return new Column(heading, number, row -> row.key(key).orElse(""));
  }

  /** The heading, the rule and the cells, padded to one width. */
  private static List<String> cells(Column column, List<ScenarioResult> rows) {
    List<String> texts =
        Stream.concat(Stream.of(column.heading()), rows.stream().map(column.cell())).toList();
    int width = texts.stream().mapToInt(String::length).max().orElseThrow();
    List<String> cells = new ArrayList<>();
    for (String text : texts) {
      String padding = " ".repeat(width - text.length());
      cells.add(column.number() ? padding + text : text + padding);
    }
    cells.add(1, "-".repeat(width - 1) + (column.number() ? ":" : "-"));
    return cells;
  }
}
