package org.etcdbench.report.format;

import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.text.SpreadsheetText;

/**
 * {@code results.csv}: a line per scenario; the first columns are those of the tables that people
 * keep by hand. {@code requests} are the measured ones of all runs, in whichever way they ended,
 * divided by the runs. {@code qps_error_pct} is half the width of the 95 % t-interval of {@code
 * qps}, by its runs, in percent of it. Latency is response time. What there is not, such as the
 * clients of an open load, what is unknown, or rests on too few requests, is an empty cell.
 */
final class CsvFormat implements ReportFormat {
  private static final List<Column> COLUMNS =
      List.of(
          key("members", ScenarioKey.MEMBERS),
          key("operation", ScenarioKey.OPERATION),
          key("target", ScenarioKey.TARGET),
          key("consistency", ScenarioKey.CONSISTENCY),
          figure("requests"),
          key("key_size", ScenarioKey.KEY_SIZE),
          key("value_size", ScenarioKey.VALUE_SIZE),
          key("conns", ScenarioKey.CONNS),
          key("clients", ScenarioKey.CLIENTS),
          figure("latency_mean_ms"),
          figure("qps"),
          figure("latency_p50_ms"),
          figure("latency_p90_ms"),
          figure("latency_p99_ms"),
          figure("latency_p999_ms"),
          figure("latency_max_ms"),
          figure("qps_error_pct"),
          figure("errors"),
          figure("littles_law_pct"),
          figure("runs"),
          new Column("verdict", line -> RowVerdict.of(line.row()).label()),
          key("driver", ScenarioKey.DRIVER),
          new Column("etcd_version", Line::etcdVersion),
          key("rate", ScenarioKey.RATE),
          key("arrival", ScenarioKey.ARRIVAL),
          new Column("max_in_flight", CsvFormat::maxInFlight),
          figure("offered_per_sec"),
          figure("service_p99_ms"),
          figure("start_delay_p999_ms"),
          figure("generator_cpu_us"),
          figure("generator_busiest_thread_pct"),
          key("limit", ScenarioKey.LIMIT),
          key("key_set", ScenarioKey.KEY_SET),
          key("mix", ScenarioKey.MIX),
          key("ttl", ScenarioKey.TTL),
          key("watchers", ScenarioKey.WATCHERS),
          key("watcher", ScenarioKey.WATCHER),
          new Column(RowFigures.THROTTLED, CsvFormat::throttled),
          key("db_size", ScenarioKey.DB_SIZE),
          key("db_history", ScenarioKey.DB_HISTORY),
          key("db_free", ScenarioKey.DB_FREE),
          key("db_value_size", ScenarioKey.DB_VALUE_SIZE),
          key("variant", ScenarioKey.VARIANT));

  private static final ObjectWriter WRITER =
      CsvMapper.builder()
          // quotes where a reader needs them only, not around whatever is long
          .enable(CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING)
          .build()
          .writer(CsvSchema.emptySchema().withLineSeparator("\n"));

  @Override
  public String name() {
    return "csv";
  }

  @Override
  public String fileName() {
    return "results.csv";
  }

  @Override
  public void write(BenchResult result, Appendable out) throws IOException {
    List<List<String>> lines = new ArrayList<>();
    lines.add(COLUMNS.stream().map(Column::name).toList());
    for (ScenarioResult row : result.scenarios()) {
      Line line = new Line(row, RowFigures.of(row), result.etcdVersion(row));
      lines.add(COLUMNS.stream().map(column -> column.cell().apply(line)).toList());
    }
    writeLines(lines, out);
  }

  /** Writes lines as CSV, escaping cells that a spreadsheet would run as formulas. */
  static void writeLines(List<List<String>> lines, Appendable out) throws IOException {
    for (List<String> line : lines) {
      out.append(WRITER.writeValueAsString(line.stream().map(SpreadsheetText::write).toList()));
    }
  }

  private record Column(String name, Function<Line, String> cell) {}

  private record Line(ScenarioResult row, RowFigures figures, String etcdVersion) {}

  private static Column key(String name, ScenarioKey key) {
    return new Column(name, line -> line.row().key(key).orElse(""));
  }

  private static Column figure(String name) {
    RowFigures.Figure figure = RowFigures.named(name);
    return new Column(name, line -> figure.text(line.figures()));
  }

  /** An imported row may have been throttled without saying so. */
  private static String throttled(Line line) {
    boolean throttled = line.row().throttled();
    return throttled || line.row().importedRow().isEmpty() ? Boolean.toString(throttled) : "";
  }

  private static String maxInFlight(Line line) {
    boolean imported = line.row().importedRow().isPresent();
    // an import that does not know the limit has the highest one
    return line.row().scenario().load() instanceof OpenLoad open
            && !(imported && open.maxInFlight() == OpenLoad.MAX_IN_FLIGHT)
        ? Integer.toString(open.maxInFlight())
        : "";
  }
}
