package org.etcdbench.core.result.store;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSummary;

/** A resumed result contains the runs of the one that it continues, so only one of them counts. */
public final class ResumedResults {

  private static final Comparator<ResultSummary> PREFERENCE =
      Comparator.comparing((ResultSummary result) -> result.status() == BenchResult.Status.COMPLETE)
          .thenComparing(result -> result.profile().stops().isEmpty())
          .thenComparing(result -> result.profile().resumedIds().size())
          .thenComparing(ResultSummary::id);

  private ResumedResults() {}

  /**
   * Returns the IDs to skip. Among results that share runs, the last complete one is kept, if
   * possible without a protective stop.
   */
  public static Set<String> supersededIds(List<ResultSummary> results) {
    Map<String, ResultSummary> preferred =
        results.stream()
            .collect(
                Collectors.toMap(
                    ResultSummary::originId, result -> result, BinaryOperator.maxBy(PREFERENCE)));
    Set<String> ids =
        results.stream().map(ResultSummary::id).collect(Collectors.toCollection(HashSet::new));
    preferred.values().forEach(result -> ids.remove(result.id()));
    return ids;
  }
}
