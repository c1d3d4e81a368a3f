package org.etcdbench.core.capture;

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
final class WriteWays {
  /** The number of sets searched exhaustively. Smaller sets barely affect the sum. */
  private static final int TRIED = 8;

  /** Allows for counters not being read exactly when the watch starts and ends. */
  private static final double TOLERANCE = 0.05;

  /** Within this relative error, all writes are taken to use the same operation. */
  private static final double CHANCE = 0.01;

  /** Additional absolute tolerance, for small counts. */
  private static final int FEW = 3;

  private final List<KeySet> sets;
  private final double puts;

  private WriteWays(List<KeySet> sets, double puts) {
    this.sets = sets;
    this.puts = puts;
  }

  /** How the keys of a set may be written. */
  private enum Way {
    PUTS,
    TXNS,
    CREATED_BY_PUTS;

    Writers writers() {
      return switch (this) {
        case PUTS -> Writers.PUT;
        case TXNS -> Writers.TXN;
        case CREATED_BY_PUTS -> new Writers(1, false);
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
  static Map<KeySet, Writers> of(List<KeySet> sets, double puts) {
    return new WriteWays(sets, puts).ways();
  }

  private Map<KeySet, Writers> ways() {
    double written = sum(KeySet::written);
    boolean mostByTxn = puts < written / 2;
    if (Math.abs(puts - (mostByTxn ? 0 : written)) <= FEW + CHANCE * written) {
      return all(mostByTxn ? Writers.TXN : Writers.PUT);
    }
    double updatedByPuts = (puts - sum(KeySet::created)) / Math.max(1, sum(KeySet::updated));
    Map<KeySet, Writers> ways =
        all(new Writers(1 - Math.min(1, Math.max(0, updatedByPuts)), false));
    ways.putAll(addedUp());
    return ways;
  }

  private double sum(ToDoubleFunction<KeySet> figure) {
    return sets.stream().mapToDouble(figure).sum();
  }

  private Map<KeySet, Writers> all(Writers writers) {
    Map<KeySet, Writers> ways = new HashMap<>();
    sets.forEach(set -> ways.put(set, writers));
    return ways;
  }

  /** The classification of the largest sets that best matches the put count; empty if none does. */
  private Map<KeySet, Writers> addedUp() {
    List<KeySet> largest =
        sets.stream()
            .sorted(Comparator.comparingLong(KeySet::written).reversed())
            .limit(TRIED)
            .toList();
    Map<KeySet, Writers> best = new HashMap<>();
    double off = FEW + TOLERANCE * sum(KeySet::written);
    for (int code = 0; code < Math.pow(Way.values().length, largest.size()); code++) {
      Map<KeySet, Writers> ways = new HashMap<>();
      double sum = 0;
      int rest = code;
      for (KeySet set : largest) {
        Way way = Way.values()[rest % Way.values().length];
        rest /= Way.values().length;
        sum += way.puts(set);
        ways.put(set, way.writers());
      }
      if (Math.abs(sum - puts) < off) {
        off = Math.abs(sum - puts);
        best = ways;
      }
    }
    return best;
  }
}
