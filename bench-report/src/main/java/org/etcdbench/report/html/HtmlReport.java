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
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.view.run.FindingNotes;
import org.etcdbench.report.internal.view.run.PageData;
import org.etcdbench.report.internal.view.run.ReportContext;
import org.etcdbench.report.internal.view.run.RunNotes;
import org.etcdbench.report.internal.write.HtmlWriter;

/**
 * One page about one result, in one file: no network, nothing that scripts or styles are needed
 * for. Has no state, so is safe for several threads.
 */
public final class HtmlReport {
  private HtmlReport() {}

  /**
   * Writes the page, of whatever there is: complete or partial, with or without scenarios, runs and
   * series.
   *
   * @param series what was observed over time; may be empty
   * @param remarks what is to be said of the result in words
   * @param beside the names of the files that lie beside the page; empty if nobody knows
   * @throws IOException if {@code out} does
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

  /**
   * Writes the page under another title.
   *
   * @param title instead of what was measured; empty for that
   * @throws IOException if {@code out} does
   */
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

  /**
   * Writes the page with remarks that depend on the comparison it shows.
   *
   * @throws IOException if {@code out} does
   */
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
        Views.page(result, context, notes(remarks.apply(context.comparison())), series, beside);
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
