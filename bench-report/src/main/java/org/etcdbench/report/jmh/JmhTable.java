package org.etcdbench.report.jmh;

import com.google.common.base.Joiner;
import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;

/**
 * Prints a result table as JMH 1.37's {@code TextResultFormat} does. Unlike JMH, it does not
 * abbreviate benchmark names, because they are not class names.
 */
public final class JmhTable {
  private static final String BENCHMARK = "Benchmark";
  private static final String NOT_APPLICABLE = "N/A";
  private static final String PLUS_MINUS = " \u00b1";

  private final List<Row> rows;
  private final SortedSet<String> params = new TreeSet<>();

  JmhTable(List<Row> rows) {
    this.rows = List.copyOf(rows);
    rows.forEach(row -> params.addAll(row.params().keySet()));
  }

  /**
   * A table row.
   *
   * @param params parameter values by name; each name becomes a column
   * @param mode JMH's short name for the mode
   * @param count the number of samples; not printed if 1
   * @param error the half-width of the confidence interval; not printed if NaN
   */
  record Row(
      String benchmark,
      Map<String, String> params,
      String mode,
      long count,
      double score,
      double error,
      String unit) {
    Row {
      Objects.requireNonNull(benchmark, "benchmark is null");
      Objects.requireNonNull(mode, "mode is null");
      Objects.requireNonNull(unit, "unit is null");
      params = Map.copyOf(params);
    }

    Row without(Set<String> names) {
      Map<String, String> fewer = new TreeMap<>(params);
      fewer.keySet().removeAll(names);
      return new Row(benchmark, fewer, mode, count, score, error, unit);
    }

    private String param(String name) {
      return params.getOrDefault(name, NOT_APPLICABLE);
    }

    private String formattedCount() {
      return count > 1 ? Long.toString(count) : "";
    }

    private String formattedScore() {
      return ScoreText.score(score);
    }

    private String formattedError() {
      return ScoreText.error(error);
    }

    private boolean hasError() {
      return !Double.isNaN(error) && !ScoreText.isApproximate(score);
    }
  }

  /** Writes the table and a blank line, or nothing if no scenario measured a throughput. */
  public static void write(BenchResult result, Appendable out) throws IOException {
    List<Row> rows = JmhBenchmark.tableRows(result);
    if (!rows.isEmpty()) {
      writeNarrow(rows, out);
      out.append('\n');
    }
  }

  /** Writes the rows for throughput, followed by the {@code sample} rows for latency. */
  public static void writeWithLatency(BenchResult result, Appendable out) throws IOException {
    List<Row> rows = new ArrayList<>(JmhBenchmark.tableRows(result));
    for (ScenarioResult test : result.scenarios()) {
      rows.addAll(JmhSampleRows.of(JmhBenchmark.name(test), JmhBenchmark.params(test), test.ok()));
    }
    if (rows.isEmpty()) {
      out.append("# No throughput was measured.\n");
    } else {
      writeNarrow(rows, out);
    }
  }

  /** Writes the table, moving parameters that all rows share into a comment to save width. */
  private static void writeNarrow(List<Row> rows, Appendable out) throws IOException {
    SortedMap<String, String> shared = new TreeMap<>(rows.get(0).params());
    rows.forEach(row -> shared.entrySet().retainAll(row.params().entrySet()));
    if (rows.size() > 1 && !shared.isEmpty()) {
      String values = Joiner.on(", ").withKeyValueSeparator(" = ").join(shared);
      out.append("# In all tests: " + values + "\n\n");
      new JmhTable(rows.stream().map(row -> row.without(shared.keySet())).toList()).write(out);
    } else {
      new JmhTable(rows).write(out);
    }
  }

  void write(Appendable out) throws IOException {
    int name = width(BENCHMARK, Row::benchmark);
    int mode = width("Mode", Row::mode) + 2;
    int count = width("Cnt", Row::formattedCount) + 2;
    int score = width("Score", Row::formattedScore) + 2;
    // only 1 of padding, because the plus-minus sign has two columns of its own
    int error = width("Error", Row::formattedError) + 1;
    int unit = width("Units", Row::unit) + 2;
    Map<String, Integer> paramWidths = Maps.toMap(params, this::paramWidth);

    out.append(left(BENCHMARK, name));
    for (String param : params) {
      out.append(right(header(param), paramWidths.getOrDefault(param, 0)));
    }
    out.append(right("Mode", mode)).append(right("Cnt", count)).append(right("Score", score));
    out.append("  ").append(right("Error", error)).append(right("Units", unit)).append('\n');
    for (Row row : rows) {
      out.append(left(row.benchmark(), name));
      for (String param : params) {
        out.append(right(row.param(param), paramWidths.getOrDefault(param, 0)));
      }
      out.append(right(row.mode(), mode)).append(right(row.formattedCount(), count));
      out.append(right(row.formattedScore(), score));
      out.append(row.hasError() ? PLUS_MINUS : "  ");
      out.append(right(row.hasError() ? row.formattedError() : "", error));
      out.append(right(row.unit(), unit)).append('\n');
    }
  }

  private int width(String header, Function<Row, String> cell) {
    return rows.stream()
        .mapToInt(row -> cell.apply(row).length())
        .reduce(header.length(), Math::max);
  }

  private int paramWidth(String param) {
    return width(header(param), row -> row.param(param)) + 2;
  }

  private static String header(String param) {
    return "(" + param + ")";
  }

  private static String left(String text, int width) {
    return Strings.padEnd(text, width, ' ');
  }

  private static String right(String text, int width) {
    return Strings.padStart(text, width, ' ');
  }
}
