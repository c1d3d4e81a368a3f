package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.export.BenchmarkActionFormat;
import org.etcdbench.report.export.CsvFormat;
import org.etcdbench.report.export.JmhTableFormat;
import org.etcdbench.report.export.PerfdashFormat;
import org.etcdbench.report.export.TestTable;
import org.etcdbench.report.jmh.JmhJson;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.scaleout.ForecastView;
import org.etcdbench.report.scaleout.SavedForecast;
import org.etcdbench.report.trend.OtavaFiles;
import org.etcdbench.report.write.MarkdownWriter;
import org.etcdbench.report.write.TerminalWriter;

/** Looks up report formats by name. */
public final class ReportFormats {
  /** The format that {@code benchmark table} prints and saves. */
  public static final ReportFormat TABLE = new Export("table", "table.md", TestTable::write);

  private static final List<ReportFormat> BENCHMARK_ACTION =
      List.of(
          benchmarkAction("benchmark-action-bigger", Metric.Better.HIGHER),
          benchmarkAction("benchmark-action-smaller", Metric.Better.LOWER));

  private static final List<ReportFormat> ALL =
      Stream.concat(
              Stream.of(
                  new Text("summary", "summary.txt", TerminalWriter.USUAL::writeSummary),
                  new Text("text", "report.txt", TerminalWriter.PLAIN::writeFull),
                  new Text("md", "report.md", MarkdownWriter::write),
                  new HtmlFormat("", Optional.empty()),
                  TABLE,
                  new Export("jmh", "jmh.json", JmhJson::write),
                  new Export("json", "comparison.json", ComparisonJson::write),
                  new Export("csv", "results.csv", CsvFormat::write),
                  new Export(
                      "junit", "junit.xml", (result, out) -> Presenter.of(result).writeJUnit(out)),
                  // perfdash finds files by the prefix that etcd uses
                  new Export(
                      "perfdash", "EtcdAPI_benchmark_etcd-bench.json", PerfdashFormat::write),
                  new Export("otava", "otava.csv", OtavaFiles::write),
                  new Export("jmh-table", "jmh.txt", JmhTableFormat::write)),
              BENCHMARK_ACTION.stream())
          .toList();

  /** An alias for both github-action-benchmark formats. */
  private static final String BOTH = "benchmark-action";

  private interface ResultWriter {
    void write(BenchResult result, Appendable out) throws IOException;
  }

  private record Export(String name, String fileName, ResultWriter writer) implements ReportFormat {
    @Override
    public void write(BenchResult result, Appendable out) throws IOException {
      writer.write(result, out);
    }
  }

  private interface DocumentWriter {
    void write(Document document, Appendable out) throws IOException;
  }

  /** A text format for people. */
  private record Text(String name, String fileName, DocumentWriter writer) implements ReportFormat {
    @Override
    public void write(BenchResult result, Appendable out) throws IOException {
      writer.write(Presenter.of(result).document(), out);
    }

    @Override
    public ReportFormat leadingWith(SavedForecast first) {
      return new Text(
          name,
          fileName,
          (measured, out) -> writer.write(ForecastView.leading(first, measured), out));
    }
  }

  private ReportFormats() {}

  private static ReportFormat benchmarkAction(String name, Metric.Better better) {
    return new Export(
        name, name + ".json", (result, out) -> BenchmarkActionFormat.write(result, better, out));
  }

  /** The names of all formats, starting with the summary. */
  public static List<String> names() {
    return Stream.concat(ALL.stream().map(ReportFormat::name), Stream.of(BOTH)).toList();
  }

  /**
   * Returns the format with this name.
   *
   * @throws IllegalArgumentException if the name is unknown or is an alias for several formats
   */
  public static ReportFormat byName(String name) {
    List<ReportFormat> formats = allByName(name);
    if (formats.size() > 1) {
      throw new IllegalArgumentException(
          name
              + " writes several files; specify a directory, or choose one of: "
              + String.join(", ", formats.stream().map(ReportFormat::name).toList()));
    }
    return formats.get(0);
  }

  /**
   * Returns the format with this name, or all formats of an alias.
   *
   * @throws IllegalArgumentException if the name is unknown
   */
  public static List<ReportFormat> allByName(String name) {
    if (name.equals(BOTH)) {
      return BENCHMARK_ACTION;
    }
    return ALL.stream()
        .filter(format -> format.name().equals(name.equals("markdown") ? "md" : name))
        .findFirst()
        .map(List::of)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown format '"
                        + name
                        + "'; available formats: "
                        + String.join(", ", names())));
  }
}
