package org.etcdbench.report.internal.view;

import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.view.capacity.CapacityView;
import org.etcdbench.report.internal.view.disturb.DisturbView;
import org.etcdbench.report.internal.view.disturb.StorageView;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.summary.StorageAnswer;

/** Chooses the view for a result. No other report code asks for a result's kind. */
public final class Views {
  private Views() {}

  /** Empty for an ordinary run. */
  public static Optional<Document> of(BenchResult result) {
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
