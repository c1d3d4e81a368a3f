package org.etcdbench.report.util;

import com.google.common.collect.Lists;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import org.etcdbench.core.util.Units;

/** Prints figures with enough digits that a reader who divides them gets the printed change. */
public final class ComparedFigures {
  private static final int MAX_EXTRA_DECIMALS = 2;

  private ComparedFigures() {}

  /** Formats requests per second, baseline first. A non-finite value gives an empty string. */
  public static List<String> rates(double... perSec) {
    return of(perSec, Units::number);
  }

  /** Formats milliseconds without a unit, baseline first. NaN gives an empty string. */
  public static List<String> ms(double... ms) {
    return of(ms, Units::ms);
  }

  /**
   * Formats two times like {@link #ms}. If they would need more than {@code maxLength} characters
   * together, each gets only as many decimals as the change needs.
   */
  public static List<String> compactMs(double first, double second, int maxLength) {
    List<String> both = ms(first, second);
    if (String.join("", both).length() <= maxLength) {
      return both;
    }
    return Lists.cartesianProduct(roundings(first), roundings(second)).stream()
        .filter(texts -> reproduces(texts, new double[] {first, second}))
        .min(Comparator.comparingInt(texts -> String.join("", texts).length()))
        .orElse(both);
  }

  private static List<String> roundings(double ms) {
    int usual = decimals(Units.ms(ms));
    return IntStream.rangeClosed(usual, usual + MAX_EXTRA_DECIMALS)
        .mapToObj(digits -> Units.grouped(ms, digits))
        .toList();
  }

  private static List<String> of(double[] values, DoubleFunction<String> usual) {
    List<String> texts = Arrays.stream(values).mapToObj(usual).toList();
    int fewest =
        Arrays.stream(values)
            .filter(Double::isFinite)
            .mapToInt(one -> decimals(usual.apply(one)))
            .min()
            .orElse(0);
    int most = texts.stream().mapToInt(ComparedFigures::decimals).max().orElse(0);
    for (int decimals = Math.max(most, fewest + 1);
        decimals <= most + MAX_EXTRA_DECIMALS && !reproduces(texts, values);
        decimals++) {
      int digits = decimals;
      texts = Arrays.stream(values).mapToObj(one -> Units.grouped(one, digits)).toList();
    }
    return texts;
  }

  private static int decimals(String text) {
    return text.contains(".") ? text.length() - text.indexOf('.') - 1 : 0;
  }

  private static boolean reproduces(List<String> texts, double[] values) {
    return IntStream.range(1, values.length)
        .allMatch(
            i ->
                Units.change(read(texts.get(i)) / read(texts.get(0)))
                    .equals(Units.change(values[i] / values[0])));
  }

  private static double read(String text) {
    return text.isEmpty() ? Double.NaN : Double.parseDouble(text.replace(",", ""));
  }
}
