package org.etcdbench.report.compare;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultKind;

/** Chooses what a single result is compared by, if the user does not say. */
public final class DefaultComparison {
  private DefaultComparison() {}

  /**
   * Compares by {@link Comparison#mostTelling}. If that compares nothing, it uses the first setting
   * of the variant that does, such as {@code compact_interval}.
   */
  public static Comparison of(BenchResult result) {
    Comparison usual = Comparison.by(Comparison.mostTelling(result), result);
    if (compares(usual) || result.kind() != ResultKind.RUN) {
      return usual;
    }
    return Parameters.varyingSettings(result.scenarios()).stream()
        .map(ComparedKey.OfParameter::new)
        // a comparison omits the rows that lack its key
        .filter(key -> result.scenarios().stream().allMatch(row -> ComparedKeys.applies(key, row)))
        .map(key -> Comparison.by(key, List.of(result)))
        .filter(DefaultComparison::compares)
        .findFirst()
        .orElse(usual);
  }

  private static boolean compares(Comparison comparison) {
    return !comparison.shared().groups().isEmpty();
  }
}
