package org.etcdbench.report.trend;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.export.CsvFormat;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metric.Better;

/**
 * Exports a trend for Apache Otava: a CSV file with one line per result and one column per series,
 * and a configuration with each metric's direction.
 *
 * <p>Otava requires a number in every cell, so results with a missing value are omitted. A cost
 * that was not requested is exported only if that omits no result. Only the most recently used test
 * bed is exported.
 */
public final class OtavaFiles {
  private static final List<String> ATTRIBUTES = List.of("id", "etcd_version", "tool_version");
  private static final int DIGITS = 6;

  private final List<TrendSeries> columns;
  private final List<List<String>> lines = new ArrayList<>();
  private final List<MemberCpus> quotas;
  private int leftOut;

  public OtavaFiles(Trend trend) {
    List<TrendSeries> current = trend.series().stream().filter(TrendSeries::current).toList();
    Optional<TestBed> newest = newestBed(current);
    this.columns =
        current.stream()
            .filter(s -> newest.equals(Optional.of(s.bed())))
            .filter(s -> s.unsupported() == 0 || !trend.settings().optional(s.metric()))
            .toList();
    this.quotas =
        trend.results().stream()
            .filter(
                result ->
                    columns.stream().anyMatch(series -> values(series).containsKey(result.id())))
            .flatMap(result -> result.environment().sharesOfMembers().stream())
            .filter(MemberCpus::throttles)
            .distinct()
            .toList();
    List<Map<String, Double>> values = columns.stream().map(OtavaFiles::values).toList();
    for (ResultSummary result : new Pairs(trend.results()).followed()) {
      addLine(result, values);
    }
  }

  /**
   * Exports one result. One that is incomplete or was resumed after a stop gets no line, which
   * Otava would take for a change. Members' costs are left out, so that the lines of separate
   * exports have the same columns.
   */
  public static void write(BenchResult result, Appendable out) throws IOException {
    List<ResultSummary> complete =
        result.status() == Status.COMPLETE
                && result.profile().stops().isEmpty()
                && !result.scenarios().isEmpty()
            ? List.of(ResultSummary.of(result))
            : List.of();
    Trend trend = Trend.of(complete, TrendSettings.defaults());
    List<TrendSeries> timed =
        trend.series().stream().filter(series -> series.metric().cost().isEmpty()).toList();
    new OtavaFiles(new Trend(trend.results(), trend.settings(), timed)).writeCsv(out);
  }

  /** The test bed of the series with the most recent point. */
  private static Optional<TestBed> newestBed(List<TrendSeries> current) {
    return current.stream()
        .filter(series -> !series.points().isEmpty())
        .max((a, b) -> last(a).startedAt().compareTo(last(b).startedAt()))
        .map(TrendSeries::bed);
  }

  private static TrendPoint last(TrendSeries series) {
    return series.points().get(series.points().size() - 1);
  }

  private static Map<String, Double> values(TrendSeries series) {
    Map<String, Double> values = new HashMap<>();
    series.points().forEach(point -> values.put(point.resultId(), point.score()));
    return values;
  }

  private void addLine(ResultSummary result, List<Map<String, Double>> values) {
    Environment environment = result.environment();
    List<String> line = new ArrayList<>();
    line.add(result.startedAt().toString());
    line.add(result.id());
    line.add(environment.etcdVersion());
    line.add(environment.toolVersion());
    for (int i = 0; i < columns.size(); i++) {
      Double value = values.get(i).get(result.id());
      if (value != null) {
        line.add(Units.fixed(value / ColumnUnit.of(columns.get(i)).divisor(), DIGITS));
      }
    }
    if (line.size() == 1 + ATTRIBUTES.size() + columns.size()) {
      lines.add(line);
    } else {
      leftOut++;
    }
  }

  /** The number of results omitted because a value is missing. */
  public int leftOut() {
    return leftOut;
  }

  public void writeCsv(Appendable out) throws IOException {
    List<String> header = new ArrayList<>(List.of("time"));
    header.addAll(ATTRIBUTES);
    columns.forEach(series -> header.add(name(series)));
    CsvFormat.writeLines(List.of(header), out);
    CsvFormat.writeLines(lines, out);
  }

  /** Writes the Otava configuration for the CSV file at the path {@code csv}. */
  public void writeConfiguration(String csv, Appendable out) throws IOException {
    out.append("tests:\n  etcd-bench:\n    type: csv\n    file: '");
    out.append(csv.replace("'", "''")).append("'\n    time_column: time\n    attributes: [");
    out.append(String.join(", ", ATTRIBUTES)).append("]\n    metrics:\n");
    for (TrendSeries series : columns) {
      int direction = series.metric().better() == Better.HIGHER ? 1 : -1;
      if (series.metric().unit() == Metric.Unit.NS
          && quotas.stream().anyMatch(quota -> quota.appliesTo(series.scenario()))) {
        out.append("      # measured under a CPU quota, whose pauses add to the latency\n");
      }
      out.append("      " + name(series) + ":\n        direction: " + direction + "\n");
    }
  }

  private static String name(TrendSeries series) {
    String metric = series.metric().name().replace(".", "_").replace("p99_9", "p999");
    return series.scenario().id() + "_" + metric + ColumnUnit.of(series).suffix();
  }

  private record ColumnUnit(String suffix, double divisor) {
    static ColumnUnit of(TrendSeries series) {
      if (series.paired()) {
        return new ColumnUnit("_ratio", 1);
      }
      return switch (series.metric().unit()) {
        case NS -> new ColumnUnit("_ms", Units.NS_PER_MS);
        case CPU_NS -> new ColumnUnit("_us", Units.NS_PER_US);
        case BYTES -> new ColumnUnit("_bytes", 1);
        default -> new ColumnUnit("", 1);
      };
    }
  }
}
