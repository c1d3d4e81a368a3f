package org.etcdbench.report.compare;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells the rows that describe a cluster as it is now from those that describe how it was. */
public final class EarlierResults {
  private EarlierResults() {}

  /**
   * Accepts the rows of all results but the latest, whichever is the baseline. Their members may
   * have left since, so they get no advice.
   */
  public static Predicate<Comparison.Row> in(Comparison comparison) {
    Optional<Integer> latest =
        ComparedRows.of(comparison)
            .flatMap(
                row ->
                    row.result().runs().stream()
                        .map(run -> Map.entry(row.source(), run.startedAt())))
            .max(Map.Entry.<Integer, Instant>comparingByValue().thenComparing(Map.Entry::getKey))
            .map(Map.Entry::getKey);
    return row -> latest.filter(source -> source != row.source()).isPresent();
  }
}
