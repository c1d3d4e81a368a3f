package org.etcdbench.report.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.disturb.DisturbAnswer;
import org.etcdbench.report.disturb.DisturbComparison;
import org.etcdbench.report.disturb.DisturbComparisonView;
import org.etcdbench.report.disturb.DisturbJson;
import org.etcdbench.report.disturb.DisturbView;
import org.etcdbench.report.disturb.StorageAnswer;
import org.etcdbench.report.disturb.StorageComparison;
import org.etcdbench.report.disturb.StorageComparisonView;
import org.etcdbench.report.disturb.StorageJson;
import org.etcdbench.report.disturb.StorageView;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.export.JUnitFormat;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.summary.Targets;

/** Presents a disturbed or observed load by its events, and a storage test by database size. */
public record DisturbPresenter(BenchResult result) implements Presenter {
  @Override
  public Document answer(Function<ResultCommand, String> commands) {
    boolean repeatable = !result.environment().existingCluster();
    return StorageAnswer.of(result)
        .map(StorageView::of)
        .orElseGet(() -> DisturbView.of(DisturbAnswer.of(result), repeatable));
  }

  @Override
  public void writeJson(Optional<Path> directory, Appendable out) throws IOException {
    DisturbJson.write(result, out);
  }

  @Override
  public void writeJUnit(Appendable out) throws IOException {
    JUnitFormat.write(result, out);
  }

  /** A lost write matters more than how the run ended. */
  @Override
  public Outcome outcome() {
    return switch (DisturbAnswer.of(result).standing()) {
      case LOST -> Outcome.MISSED;
      case PARTIAL ->
          result.status() == BenchResult.Status.INTERRUPTED ? Outcome.INTERRUPTED : Outcome.FAILED;
      case INVALID -> Outcome.INVALID;
      case RESULT, NOISY -> Outcome.of(Targets.of(result));
    };
  }

  /** Compares configurations that ran the same script. */
  public static Document compare(DisturbComparison comparison) {
    return comparison.isOfStorage()
        ? StorageComparisonView.of(new StorageComparison(comparison.sides()))
        : DisturbComparisonView.of(comparison);
  }

  /** Writes the same comparison as JSON. */
  public static void writeComparison(DisturbComparison comparison, Appendable out)
      throws IOException {
    if (comparison.isOfStorage()) {
      StorageJson.write(new StorageComparison(comparison.sides()), out);
    } else {
      DisturbJson.write(comparison, out);
    }
  }
}
