package org.etcdbench.report.format;

import java.util.List;
import java.util.stream.Stream;

/** Looks up report formats by name. */
public final class ReportFormats {
  private static final List<ReportFormat> BENCHMARK_ACTION =
      List.of(BenchmarkActionFormat.bigger(), BenchmarkActionFormat.smaller());

  private static final List<ReportFormat> ALL =
      Stream.concat(
              Stream.of(
                  new SummaryFormat(),
                  new TextFormat(),
                  new MarkdownFormat(),
                  new HtmlFormat(),
                  new JmhFormat(),
                  new JsonFormat(),
                  new CsvFormat(),
                  new JUnitFormat(),
                  new PerfdashFormat(),
                  new OtavaFormat(),
                  new JmhTableFormat()),
              BENCHMARK_ACTION.stream())
          .toList();

  /** An alias for both github-action-benchmark formats. */
  private static final String BOTH = "benchmark-action";

  private ReportFormats() {}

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
