package org.etcdbench.diagnose.capture;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Infers whether each key set is written by puts or transactions. Watch events do not show this,
 * and members count only the total of puts. Clients usually write one kind of key in one way, so
 * this class searches for the sets whose writes add up to that total.
 */
final class WriteClassifier {
  /** The number of sets searched exhaustively. Smaller sets barely affect the sum. */
  private static final int MAX_SEARCHED_SETS = 8;

  /** Allows for counters not being read exactly when the watch starts and ends. */
  private static final double TOLERANCE = 0.05;

  /** Within this relative error, all writes are taken to use the same operation. */
  private static final double RELATIVE_SLACK = 0.01;

  /** Additional absolute tolerance, for small counts. */
  private static final int ABSOLUTE_SLACK = 3;

  private final List<KeySet> sets;
  private final double puts;

  private WriteClassifier(List<KeySet> sets, double puts) {
    this.sets = sets;
    this.puts = puts;
  }

  /** How the keys of a set may be written. */
  private enum Strategy {
    PUTS,
    TXNS,
    CREATED_BY_PUTS;

    WriteMix writers() {
      return switch (this) {
        case PUTS -> WriteMix.PUT;
        case TXNS -> WriteMix.TXN;
        case CREATED_BY_PUTS -> new WriteMix(1, false);
      };
    }

    /** The number of puts that this choice implies for the set. */
    long puts(KeySet set) {
      return switch (this) {
        case PUTS -> set.written();
        case TXNS -> 0;
        case CREATED_BY_PUTS -> set.created();
      };
    }
  }

  /** Classifies each set's writes, given the total puts that the members counted. */
  static Map<KeySet, WriteMix> of(List<KeySet> sets, double puts) {
    return new WriteClassifier(sets, puts).classification();
  }

  private Map<KeySet, WriteMix> classification() {
    double written = sum(KeySet::written);
    boolean mostByTxn = puts < written / 2;
    if (Math.abs(puts - (mostByTxn ? 0 : written)) <= ABSOLUTE_SLACK + RELATIVE_SLACK * written) {
      return all(mostByTxn ? WriteMix.TXN : WriteMix.PUT);
    }
    double updatedByPuts = (puts - sum(KeySet::created)) / Math.max(1, sum(KeySet::updated));
    Map<KeySet, WriteMix> classification =
        all(new WriteMix(1 - Math.min(1, Math.max(0, updatedByPuts)), false));
    classification.putAll(bestMatch());
    return classification;
  }

  private double sum(ToDoubleFunction<KeySet> figure) {
    return sets.stream().mapToDouble(figure).sum();
  }

  private Map<KeySet, WriteMix> all(WriteMix writers) {
    Map<KeySet, WriteMix> classification = new HashMap<>();
    sets.forEach(set -> classification.put(set, writers));
    return classification;
  }

  /** The classification of the largest sets that best matches the put count; empty if none does. */
  private Map<KeySet, WriteMix> bestMatch() {
    List<KeySet> largest =
        sets.stream()
            .sorted(Comparator.comparingLong(KeySet::written).reversed())
            .limit(MAX_SEARCHED_SETS)
            .toList();
    Map<KeySet, WriteMix> best = new HashMap<>();
    double off = ABSOLUTE_SLACK + TOLERANCE * sum(KeySet::written);
    for (int code = 0; code < Math.pow(Strategy.values().length, largest.size()); code++) {
      Map<KeySet, WriteMix> classification = new HashMap<>();
      double sum = 0;
      int rest = code;
      for (KeySet set : largest) {
        Strategy strategy = Strategy.values()[rest % Strategy.values().length];
        rest /= Strategy.values().length;
        sum += strategy.puts(set);
        classification.put(set, strategy.writers());
      }
      if (Math.abs(sum - puts) < off) {
        off = Math.abs(sum - puts);
        best = classification;
      }
    }
    return best;
  }
}
