package org.etcdbench.report.stats;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The Benjamini-Hochberg adjustment (1995), for exploratory tables. It controls the false discovery
 * rate for independent or positively dependent tests (Benjamini and Yekutieli 2001). It has more
 * power than {@link StepDown}, but a weaker guarantee.
 */
public final class BenjaminiHochberg {
  private BenjaminiHochberg() {}

  /**
   * Returns the adjusted p-values in input order, each between its raw value and 1.
   *
   * @throws IllegalArgumentException if a p-value is NaN or outside 0..1
   */
  public static double[] adjusted(double... p) {
    for (double one : p) {
      if (!(one >= 0 && one <= 1)) {
        throw new IllegalArgumentException("p must be 0..1, got: " + one);
      }
    }
    List<Integer> descending =
        IntStream.range(0, p.length)
            .boxed()
            .sorted(Comparator.comparingDouble(test -> -p[test]))
            .toList();
    double[] adjusted = new double[p.length];
    double smallest = 1;
    for (int place = 0; place < p.length; place++) {
      int test = descending.get(place);
      int ascendingPlace = p.length - place;
      smallest = Math.min(smallest, p.length * p[test] / ascendingPlace);
      adjusted[test] = smallest;
    }
    return adjusted;
  }
}
