package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.observe.logs.LogAnalyzer;
import org.etcdbench.core.observe.logs.LogException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.report.digits.Amounts;
import org.etcdbench.report.html.HtmlReport;
import org.etcdbench.report.html.LogPage;
import org.etcdbench.report.html.Remarks;
import org.etcdbench.report.summary.CapacitySamples;
import org.etcdbench.report.summary.StorageAnswer;
import org.etcdbench.report.summary.StorageSamples;
import org.etcdbench.report.table.PlainTable;
import org.junit.jupiter.api.Test;

/** The deprecated writers that no test of a layout uses. */
@SuppressWarnings("deprecation")
class DeprecatedWritersTest {
  private static final String LOG_LINE =
      "{\"level\":\"warn\",\"ts\":\"2026-01-31T12:00:00.000Z\",\"caller\":\"wal/wal.go:805\",\"msg\":\"slow fdatasync\",\"took\":\"1.5s\",\"expected-duration\":\"1s\"}\n";

  private interface Writing {
    void to(Appendable out) throws IOException;
  }

  @Test
  void capacityMarkdownIsTheStartOfTheMarkdownFormat() throws IOException {
    BenchResult result = CapacitySamples.result(CapacitySamples.fitted());
    String markdown = text(out -> CapacityMarkdown.write(result, out));

    assertThat(markdown).contains("can sustain");
    assertThat(text(out -> ReportFormats.byName("md").write(result, out))).startsWith(markdown);
  }

  @Test
  void storageTextEqualsTheSummaryFormat() throws IOException {
    BenchResult result = StorageSamples.result(List.of(StorageSamples.run(100, 1, 50)));
    StorageAnswer answer = StorageAnswer.of(result).orElseThrow();

    assertThat(text(out -> StorageText.write(answer, 80, false, out)))
        .isEqualTo(text(out -> ReportFormats.byName("summary").write(result, out)));
  }

  @Test
  void htmlReportShowsTheRemarksOfTheCaller() throws IOException {
    Remarks remarks =
        new Remarks(
            "",
            List.of(new Remarks.Named("rack", "north-7")),
            List.of(),
            List.of(),
            List.of(),
            List.of());

    assertThat(
            text(
                out ->
                    HtmlReport.write(ResultSamples.twoSizes(), List.of(), remarks, Set.of(), out)))
        .contains("north-7");
  }

  @Test
  void logWritersReportASlowDisk() throws IOException, LogException {
    LogAnalyzer analyzer = new LogAnalyzer(Instant.parse("2026-02-01T00:00:00Z"));
    analyzer.read("etcd.log", new ByteArrayInputStream(LOG_LINE.getBytes(StandardCharsets.UTF_8)));
    LogAnalysis logs = analyzer.finish();
    String json = text(out -> LogJson.write(logs, out));

    assertThat(text(out -> LogText.write(logs, false, 80, out))).containsIgnoringCase("disk");
    assertThat(text(out -> LogText.write(logs, true, 80, out))).containsIgnoringCase("disk");
    assertThat(text(out -> LogHtml.write(logs, out)))
        .contains("etcd log analysis")
        .isEqualTo(text(out -> LogPage.write(logs, json, out)));
  }

  @Test
  void plainTableTextEndsATableWithABlankLine() throws IOException {
    PlainTable table =
        new PlainTable("Hosts", "", List.of("host", "CPUs"), 1, List.of(List.of("a", "4")));

    assertThat(text(out -> PlainTableText.write(List.of(table), out)))
        .containsSubsequence("Hosts", "CPUs", "4")
        .endsWith("\n\n");
  }

  @Test
  void amountsUsesTheFormatsOfReports() {
    assertThat(Amounts.number(12_218)).isEqualTo("12,218");
    assertThat(Amounts.ms(0.52)).isEqualTo("0.52");
    assertThat(Amounts.time(1_200)).isEqualTo("1.2 s");
    assertThat(Amounts.error(150)).isEqualTo(">100%");
    assertThat(Amounts.change(0.48)).isEqualTo("-52%");
  }

  private static String text(Writing writing) throws IOException {
    StringBuilder text = new StringBuilder();
    writing.to(text);
    return text.toString();
  }
}
