package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.capacity.CapacityView;
import org.etcdbench.report.disturb.DisturbAnswer;
import org.etcdbench.report.disturb.DisturbView;
import org.etcdbench.report.disturb.StorageAnswer;
import org.etcdbench.report.disturb.StorageView;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.view.SweepCurves;
import org.etcdbench.report.view.detail.PageSeries;
import org.etcdbench.report.view.detail.ReportContext;
import org.etcdbench.report.view.detail.RunNotes;
import org.etcdbench.report.view.detail.RunView;

/** Chooses the view for a single result. */
public final class Views {
  private Views() {}

  /** The report for a terminal or Markdown. */
  public static Document of(BenchResult result) {
    return specialized(result)
        .orElseGet(() -> SummaryView.of(ReportContext.of(result).summary(), result))
        .plus(() -> RunView.forText(result));
  }

  /**
   * The report for the HTML page.
   *
   * @param files the names of the files in the page's directory; empty if unknown
   */
  public static Document page(
      BenchResult result,
      ReportContext context,
      RunNotes notes,
      PageSeries series,
      Set<String> files)
      throws IOException {
    List<Section> sections = RunView.forPage(result, context, notes, series, files);
    return specialized(result)
        .orElseGet(
            () ->
                SweepCurves.lead(
                    SummaryView.of(context.summary(), result),
                    context.comparison(),
                    List.of(result),
                    context.summary()))
        .withContext(SummaryView.context(result))
        .plus(() -> sections);
  }

  /** The view of a capacity, storage or disturb result; empty for an ordinary run. */
  public static Optional<Document> specialized(BenchResult result) {
    if (!result.searches().isEmpty()) {
      return Optional.of(CapacityView.of(result));
    }
    return StorageAnswer.of(result)
        .map(StorageView::of)
        .or(
            () ->
                DisturbAnswer.of(result)
                    .map(
                        answer -> DisturbView.of(answer, !result.environment().existingCluster())));
  }
}
