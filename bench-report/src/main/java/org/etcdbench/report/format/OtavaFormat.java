package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendSettings;

/**
 * Writes one result in the CSV format of {@code trend --otava}. An incomplete result gets no data
 * line, because Otava would mistake it for a change.
 */
final class OtavaFormat implements ReportFormat {

  @Override
  public String name() {
    return "otava";
  }

  @Override
  public String fileName() {
    return "otava.csv";
  }

  @Override
  public void write(BenchResult result, Appendable out) throws IOException {
    List<ResultSummary> whole =
        result.status() == Status.COMPLETE && !result.scenarios().isEmpty()
            ? List.of(ResultSummary.of(result))
            : List.of();
    new OtavaFiles(Trend.of(whole, TrendSettings.defaults())).writeCsv(out);
  }
}
