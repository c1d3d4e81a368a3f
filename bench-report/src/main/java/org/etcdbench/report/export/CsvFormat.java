package org.etcdbench.report.export;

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
import org.etcdbench.report.compare.ResumedStops;
import org.etcdbench.report.write.SpreadsheetText;

/**
 * Writes {@code results.csv}, with one line per scenario. The first columns match the tables that
 * users commonly maintain by hand.
 *
 * <p>{@code requests} is the mean number of measured requests per run, including failures. {@code
 * qps_error_pct} is the half-width of the 95% t-interval over runs, as a percentage of {@code qps}.
 * Latency is response time. A cell is empty if the value does not apply, is unknown, or is based on
 * too few requests.
 */
public final class CsvFormat {
  private static final String PARAMETER_PREFIX = "param_";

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
          key("variant", ScenarioKey.VARIANT),
          figure("member_cpu_us"),
          figure("member_heap_bytes"),
          figure("member_resident_bytes"),
          figure("disk_bytes_per_write"),
          figure("wal_bytes_per_write"),
          figure("peer_bytes_per_write"),
          figure("full_key_size"),
          figure("generator_overhead_pct"),
          new Column(ResumedStops.FIELD, line -> Long.toString(line.resumedStops())));

  private static final ObjectWriter WRITER =
      CsvMapper.builder()
          // by default, Jackson also quotes every long value
          .enable(CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING)
          .build()
          .writer(CsvSchema.emptySchema().withLineSeparator("\n"));

  private CsvFormat() {}

  /** The headings that every file has, in order. */
  public static List<String> headings() {
    return COLUMNS.stream().map(Column::name).toList();
  }

  /** Whether this format has a column with the heading. */
  public static boolean isHeading(String heading) {
    return headings().contains(heading) || heading.startsWith(PARAMETER_PREFIX);
  }

  public static void write(BenchResult result, Appendable out) throws IOException {
    List<List<String>> lines = new ArrayList<>();
    List<Column> columns = new ArrayList<>(COLUMNS);
    result.scenarios().stream()
        .flatMap(row -> row.scenario().parameters().keySet().stream())
        .distinct()
        .forEach(name -> columns.add(parameter(name)));
    lines.add(columns.stream().map(Column::name).toList());
    Function<ScenarioResult, String> versions = result.etcdVersions();
    for (ScenarioResult row : result.scenarios()) {
      Line line =
          new Line(row, RowFigures.of(row), versions.apply(row), ResumedStops.count(result, row));
      lines.add(columns.stream().map(column -> column.cell().apply(line)).toList());
    }
    writeLines(lines, out);
  }

  /** Writes lines as CSV, escaping cells that a spreadsheet would run as formulas. */
  public static void writeLines(List<List<String>> lines, Appendable out) throws IOException {
    for (List<String> line : lines) {
      out.append(WRITER.writeValueAsString(line.stream().map(SpreadsheetText::write).toList()));
    }
  }

  private record Column(String name, Function<Line, String> cell) {}

  private record Line(
      ScenarioResult row, RowFigures figures, String etcdVersion, long resumedStops) {}

  private static Column key(String name, ScenarioKey key) {
    return new Column(name, line -> line.row().key(key).orElse(""));
  }

  private static Column parameter(String name) {
    return new Column(
        PARAMETER_PREFIX + name, line -> line.row().scenario().parameters().getOrDefault(name, ""));
  }

  private static Column figure(String name) {
    RowFigures.Figure figure = RowFigures.named(name);
    return new Column(name, line -> figure.text(line.figures()));
  }

  /** Empty for an imported row that is not marked as throttled, because that is unknown. */
  private static String throttled(Line line) {
    boolean throttled = line.row().throttled();
    return throttled || line.row().importedRow().isEmpty() ? Boolean.toString(throttled) : "";
  }

  private static String maxInFlight(Line line) {
    boolean imported = line.row().importedRow().isPresent();
    // an imported row uses the maximum to mean that the limit is unknown
    return line.row().scenario().load() instanceof OpenLoad open
            && !(imported && open.maxInFlight() == OpenLoad.MAX_IN_FLIGHT)
        ? Integer.toString(open.maxInFlight())
        : "";
  }
}
