package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.PageLimits;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.scaleout.ForecastView;
import org.etcdbench.report.scaleout.SavedForecast;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.view.detail.PageSeries;
import org.etcdbench.report.view.detail.ReportContext;
import org.etcdbench.report.view.detail.RunView;
import org.etcdbench.report.write.HtmlWriter;

/** The full report with charts, as a self-contained HTML page. */
record HtmlFormat(String title, Optional<SavedForecast> forecast) implements ReportFormat {
  @Override
  public ReportFormat titled(String other) {
    return new HtmlFormat(other, forecast);
  }

  @Override
  public ReportFormat leadingWith(SavedForecast first) {
    return new HtmlFormat(title, Optional.of(first));
  }

  @Override
  public String name() {
    return "html";
  }

  @Override
  public String fileName() {
    return "report.html";
  }

  @Override
  public boolean showsSeries() {
    return true;
  }

  @Override
  public void write(BenchResult result, Appendable out) throws IOException {
    write(result, PageSeries.NONE, Set.of(), out);
  }

  @Override
  public void write(BenchResult result, PageSeries series, Set<String> beside, Appendable out)
      throws IOException {
    ReportContext context = ReportContext.of(result);
    List<Section> sections = RunView.forPage(result, series, beside);
    Document measured =
        Presenter.of(result)
            .pageAnswer()
            .withContext(SummaryView.context(result))
            .plus(() -> sections);
    Document page = forecast.map(first -> ForecastView.leading(first, measured)).orElse(measured);
    String tool = "etcd-bench " + result.environment().toolVersion();
    HtmlWriter.write(
        PageLimits.applyTo(page.titled(title)), PageData.of(result, context), tool, out);
  }
}
