package org.etcdbench.report.stats;

import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.commons.math3.util.CombinatoricsUtils;

/**
 * Enumerates the group assignments of a permutation test, or samples them with a fixed seed if
 * there are too many. The observed assignment is always included, so that the p-value is valid
 * (Phipson and Smyth 2010).
 */
final class Labelings {
  /** The limit for exhaustive enumeration; 10 runs per side give 184,756 assignments. */
  static final int MAX_ENUMERATED = 200_000;

  /** Makes 100,000 together with the observed assignment. */
  private static final int DRAWN = 99_999;

  private static final long SEED = 20_260_131;

  private final int all;
  private final int chosen;

  /** The observed assignment selects the first {@code chosen} of {@code all} runs. */
  Labelings(int all, int chosen) {
    this.all = all;
    this.chosen = chosen;
  }

  /** Passes each assignment as the first {@code chosen} indexes of an array that may be reused. */
  void forEach(Consumer<int[]> consumer) {
    if (CombinatoricsUtils.binomialCoefficientDouble(all, chosen) <= MAX_ENUMERATED) {
      CombinatoricsUtils.combinationsIterator(all, chosen).forEachRemaining(consumer);
    } else {
      draw(consumer);
    }
  }

  private void draw(Consumer<int[]> consumer) {
    Random random = new Random(SEED);
    int[] shuffled = IntStream.range(0, all).toArray();
    consumer.accept(Arrays.copyOf(shuffled, chosen));
    for (int drawn = 0; drawn < DRAWN; drawn++) {
      for (int i = 0; i < chosen; i++) {
        int j = i + random.nextInt(all - i);
        int swapped = shuffled[i];
        shuffled[i] = shuffled[j];
        shuffled[j] = swapped;
      }
      consumer.accept(shuffled);
    }
  }
}
