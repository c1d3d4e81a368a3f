package org.etcdbench.report.html;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.json.PageData;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.view.run.FindingNotes;
import org.etcdbench.report.internal.view.run.PageSeries;
import org.etcdbench.report.internal.view.run.ReportContext;
import org.etcdbench.report.internal.view.run.RunNotes;
import org.etcdbench.report.internal.write.HtmlWriter;

/**
 * Writes a result as a self-contained HTML page that is readable without a network, scripts or
 * styles. Thread-safe.
 *
 * @deprecated Use {@link org.etcdbench.report.format.ReportFormats#byName} with {@code "html"}.
 */
@Deprecated(since = "0.1.0")
public final class HtmlReport {
  private HtmlReport() {}

  /**
   * Writes the page of a complete or partial result.
   *
   * @param series the time series; may be empty
   * @param remarks the environment, findings and other notes to show
   * @param beside the names of the files in the page's directory; empty if unknown
   */
  public static void write(
      BenchResult result,
      List<SeriesEntry> series,
      Remarks remarks,
      Set<String> beside,
      Appendable out)
      throws IOException {
    write("", result, series, remarks, beside, out);
  }

  /** Writes the page with a custom title, or with the default one if {@code title} is empty. */
  public static void write(
      String title,
      BenchResult result,
      List<SeriesEntry> series,
      Remarks remarks,
      Set<String> beside,
      Appendable out)
      throws IOException {
    write(title, result, series, comparison -> remarks, beside, out);
  }

  /** Writes the page with remarks that depend on the comparison it shows. */
  public static void write(
      String title,
      BenchResult result,
      List<SeriesEntry> series,
      Function<Comparison, Remarks> remarks,
      Set<String> beside,
      Appendable out)
      throws IOException {
    ReportContext context = ReportContext.of(result);
    Document page =
        Views.page(
            result,
            context,
            notes(remarks.apply(context.comparison())),
            PageSeries.of(series),
            beside);
    String tool = "etcd-bench " + result.environment().toolVersion();
    HtmlWriter.write(page.titled(title), PageData.of(result, context), tool, out);
  }

  private static RunNotes notes(Remarks remarks) {
    List<Block.Note> findings =
        remarks.findings().stream()
            .map(one -> FindingNotes.note(one.invalidates(), one.code(), one.text(), one.scope()))
            .toList();
    return new RunNotes(
        remarks.environment().stream()
            .map(fact -> new Block.Fact(fact.name(), fact.value()))
            .toList(),
        remarks.generator(),
        remarks.clusters(),
        remarks.logs().isEmpty() ? List.of() : List.of(new Block.Items(remarks.logs())),
        List.of(FindingNotes.list(findings)));
  }
}
