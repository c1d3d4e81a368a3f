package org.etcdbench.report.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * Tests the metrics of one new result jointly. Metrics whose spread comes from the same results
 * form a group ({@link JointRotations}), and {@link StepDown} adjusts across groups.
 */
public final class Predictions {
  private final List<Prediction> figures;
  private final double[] adjusted;
  private final OptionalDouble[] limits;

  /** Tests the metrics at the family-wise error rate {@code alpha}, 0..1. */
  public Predictions(List<Prediction> figures, double alpha) {
    this.figures = List.copyOf(figures);
    this.limits = new OptionalDouble[figures.size()];
    Arrays.fill(limits, OptionalDouble.empty());
    Map<Object, List<Integer>> sharing = new LinkedHashMap<>();
    for (int i = 0; i < figures.size(); i++) {
      sharing.computeIfAbsent(sharing(i), key -> new ArrayList<>()).add(i);
    }
    List<StepDown.Group> groups = new ArrayList<>();
    for (List<Integer> places : sharing.values()) {
      groups.add(group(places, alpha / sharing.size()));
    }
    this.adjusted = StepDown.adjusted(groups, figures.size());
  }

  /** Returns a metric's group key. A metric without a measured spread is its own group. */
  private Object sharing(int figure) {
    return figures.get(figure).spread() instanceof StartSpread.Measured measured
        ? List.of(measured.results(), measured.levels().size())
        : figure;
  }

  private StepDown.Group group(List<Integer> places, double alpha) {
    Prediction first = figures.get(places.get(0));
    if (places.size() > 1) {
      JointRotations shared = new JointRotations(places.stream().map(figures::get).toList());
      double limit = shared.errorsAbove(alpha);
      places.forEach(place -> limits[place] = OptionalDouble.of(limit));
      return new StepDown.Group(places, shared.steps());
    }
    limits[places.get(0)] = first.spread().errorsAbove(alpha / 2);
    return new StepDown.Group(places, List.of(new JointPermutations.Step(0, first.p())));
  }

  /** Returns a metric's p-value, adjusted for multiple comparisons. */
  public double adjustedP(int figure) {
    return adjusted[figure];
  }

  /**
   * Returns the smallest change detectable with 80% power, such as 0.07 for a factor of 1.07; empty
   * if the spread is unknown.
   */
  public OptionalDouble visible(int figure) {
    Prediction prediction = figures.get(figure);
    OptionalDouble more = prediction.spread().errorsAbove(1 - RunsNeeded.POWER);
    if (limits[figure].isEmpty() || more.isEmpty()) {
      return OptionalDouble.empty();
    }
    double errors = limits[figure].getAsDouble() + more.getAsDouble();
    return OptionalDouble.of(Math.expm1(errors * prediction.error()));
  }
}
