package org.etcdbench.report.format;

import java.io.IOException;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.summary.StorageAnswer;
import org.etcdbench.report.summary.Summary;

/** The answer in one screen, without colours: {@link TextSummary}. */
final class SummaryFormat implements ReportFormat {

  @Override
  public String name() {
    return "summary";
  }

  @Override
  public String fileName() {
    return "summary.txt";
  }

  @Override
  public void write(BenchResult result, Appendable out) throws IOException {
    if (!result.searches().isEmpty()) {
      new CapacityText(result, TextSummary.USUAL_WIDTH, false).write(out);
      return;
    }
    Optional<StorageAnswer> storage = StorageAnswer.of(result);
    if (storage.isPresent()) {
      StorageText.write(storage.get(), TextSummary.USUAL_WIDTH, false, out);
      return;
    }
    Optional<DisturbAnswer> disturbed = DisturbAnswer.of(result);
    if (disturbed.isPresent()) {
      new DisturbText(disturbed.get(), TextSummary.USUAL_WIDTH, false).write(out);
      return;
    }
    new TextSummary(Summary.of(result), TextSummary.USUAL_WIDTH, false).write(out);
  }
}
