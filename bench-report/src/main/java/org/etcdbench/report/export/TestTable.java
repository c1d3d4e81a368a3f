package org.etcdbench.report.export;

import com.google.common.base.Strings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ResumedStops;
import org.etcdbench.report.compare.RowWords;

/**
 * A result as the Markdown tables that people compile by hand from runs of etcd's {@code
 * benchmark}, one for each cluster size. They have the layout of docs/examples/hand-made-notes.md,
 * and {@code import} reads them. A further column appears only if a row would mislead without it.
 */
public final class TestTable {
  /** Matches a whole text that this class wrote. */
  static final Pattern SHAPE =
      Pattern.compile(
          "(?:> \\d++ members?\\n\\n\\| operation ++\\| (?:strategy|consistency) .++\\n(?:\\|.++\\n)++\\n)++"
              + "|> Nothing was measured\\.\\n\\n");

  private static final String UNKNOWN = "n/a";

  /** A lower throughput keeps its decimals, because rounding would change it by over 5%. */
  private static final double MIN_WHOLE_QPS = 10;

  private static final List<Column> NAMES =
      List.of(
          new Column("operation", TestTable::operation),
          new Column("strategy", TestTable::strategy));

  private static final List<Column> SETTINGS =
      List.of(
          key("key", ScenarioKey.KEY_SIZE),
          key("value", ScenarioKey.VALUE_SIZE),
          key("conns", ScenarioKey.CONNS),
          key("clients", ScenarioKey.CLIENTS));

  private TestTable() {}

  /**
   * A row of a table.
   *
   * @param result empty for a test that did not start
   */
  private record Row(Map<ScenarioKey, String> keys, Optional<ScenarioResult> result) {
    static Row of(ScenarioResult result) {
      Map<ScenarioKey, String> keys = new EnumMap<>(ScenarioKey.class);
      for (ScenarioKey key : ScenarioKey.values()) {
        result.key(key).ifPresent(value -> keys.put(key, value));
      }
      return new Row(keys, Optional.of(result));
    }

    String key(ScenarioKey key) {
      return keys.getOrDefault(key, "");
    }

    double figure(String name) {
      return result
          .map(row -> RowFigures.named(name).value().applyAsDouble(RowFigures.of(row)))
          .orElse(Double.NaN);
    }
  }

  /** A cell is empty if its value is unknown. */
  private record Column(String heading, Function<Row, String> cell) {}

  /** Each table ends with an empty line, so that another one can follow. */
  public static void write(BenchResult result, Appendable out) throws IOException {
    if (result.scenarios().isEmpty()) {
      out.append("> Nothing was measured.\n\n");
    }
    for (int members :
        result.scenarios().stream().map(row -> row.scenario().members()).distinct().toList()) {
      List<Row> rows = rows(result, members);
      List<List<String>> columns =
          columns(result, rows).stream().map(column -> cells(column, rows)).toList();
      out.append("> ").append(Units.count(members, "member")).append("\n\n");
      for (int line = 0; line < columns.get(0).size(); line++) {
        for (List<String> cells : columns) {
          out.append("| ").append(cells.get(line)).append(' ');
        }
        out.append("|\n");
      }
      out.append('\n');
    }
  }

  /** An unfinished {@code benchmark table} keeps its seven rows, so that the gaps are visible. */
  private static List<Row> rows(BenchResult result, int members) {
    List<ScenarioResult> stored =
        result.scenarios().stream().filter(row -> row.scenario().members() == members).toList();
    if (!UsualTest.produced(result)) {
      return stored.stream().map(Row::of).toList();
    }
    List<Row> rows = new ArrayList<>();
    for (UsualTest test : UsualTest.ALL) {
      List<Row> measured = stored.stream().filter(test::matches).map(Row::of).toList();
      rows.addAll(measured.isEmpty() ? List.of(missing(test, stored.get(0))) : measured);
    }
    return rows;
  }

  private static Row missing(UsualTest test, ScenarioResult other) {
    Map<ScenarioKey, String> keys = test.keys();
    for (ScenarioKey shared : List.of(ScenarioKey.KEY_SIZE, ScenarioKey.VALUE_SIZE)) {
      other.key(shared).ifPresent(value -> keys.put(shared, value));
    }
    return new Row(keys, Optional.empty());
  }

  private static List<Column> columns(BenchResult result, List<Row> rows) {
    List<Column> columns = new ArrayList<>(NAMES);
    if (isNeeded(ScenarioKey.TARGET, rows)) {
      // import refuses two columns with targets
      columns.set(1, key("consistency", ScenarioKey.CONSISTENCY));
    }
    columns.add(new Column("requests", row -> Units.fixed(row.figure("requests"), 0)));
    columns.addAll(SETTINGS);
    columns.add(
        new Column("latency (ms)", row -> Units.threeDigits(row.figure("latency_mean_ms"))));
    columns.add(new Column("qps", TestTable::qps));
    Stream.of(ScenarioKey.values())
        .filter(key -> isNeeded(key, rows))
        .forEach(key -> columns.add(key(key.label(), key)));
    List<ScenarioResult> stored = rows.stream().flatMap(row -> row.result().stream()).toList();
    if (stored.stream().anyMatch(ScenarioResult::throttled)) {
      columns.add(ofResult("latency throttled", row -> Boolean.toString(row.throttled())));
    }
    if (stored.stream().anyMatch(row -> ResumedStops.count(result, row) > 0)) {
      columns.add(ofResult("resumed stops", row -> Long.toString(ResumedStops.count(result, row))));
    }
    if (stored.stream().anyMatch(row -> !row.verdict().valid())) {
      columns.add(ofResult("verdict", row -> RowVerdict.of(row).label()));
    }
    return columns;
  }

  /** Whether the key limits a throughput, or distinguishes rows that would look the same. */
  private static boolean isNeeded(ScenarioKey key, List<Row> rows) {
    if (key == ScenarioKey.RATE) {
      return rows.stream().anyMatch(row -> row.keys().containsKey(key));
    }
    return rows.stream()
        .collect(
            Collectors.groupingBy(
                TestTable::identity, Collectors.mapping(row -> row.key(key), Collectors.toSet())))
        .values()
        .stream()
        .anyMatch(values -> values.size() > 1);
  }

  private static List<String> identity(Row row) {
    return Stream.concat(NAMES.stream(), SETTINGS.stream())
        .map(column -> column.cell().apply(row))
        .toList();
  }

  private static String operation(Row row) {
    String label = row.key(ScenarioKey.OPERATION);
    if (label.equals(Operation.PUT.label())) {
      return "write";
    }
    return label.equals(Operation.RANGE.label()) ? "read" : label;
  }

  /** The consistency of a read, and the target of any other request. */
  private static String strategy(Row row) {
    if (row.keys().containsKey(ScenarioKey.CONSISTENCY)) {
      return RowWords.capitalized(row.key(ScenarioKey.CONSISTENCY));
    }
    String target = row.key(ScenarioKey.TARGET);
    return target.equals(Target.ALL.label()) ? "all member" : target;
  }

  /** Several runs add half of the 95% confidence interval. */
  private static String qps(Row row) {
    double qps = row.figure("qps");
    String figure = qps < MIN_WHOLE_QPS ? Units.threeDigits(qps) : Units.fixed(qps, 0);
    String error = Units.percent(Math.ceil(row.figure("qps_error_pct")), 0);
    return figure.isEmpty() || error.isEmpty() ? figure : figure + " ±" + error;
  }

  private static Column key(String heading, ScenarioKey key) {
    return new Column(heading, row -> row.key(key));
  }

  private static Column ofResult(String heading, Function<ScenarioResult, String> cell) {
    return new Column(heading, row -> row.result().map(cell).orElse(""));
  }

  /** The heading, the rule and the cells, padded to one width. */
  private static List<String> cells(Column column, List<Row> rows) {
    List<String> texts = new ArrayList<>(List.of(column.heading()));
    rows.stream()
        .map(column.cell())
        .forEach(text -> texts.add(text.isEmpty() ? UNKNOWN : text.replace("|", "\\|")));
    int width = texts.stream().mapToInt(String::length).max().orElseThrow();
    texts.add(1, "-".repeat(width));
    return texts.stream().map(text -> Strings.padEnd(text, width, ' ')).toList();
  }
}
