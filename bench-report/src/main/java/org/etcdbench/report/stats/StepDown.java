package org.etcdbench.report.stats;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Holm's step-down adjustment (1979) across groups of metrics that share their runs, with {@link
 * JointPermutations} testing each group. It equals Holm's method if no metrics share runs, and
 * Westfall-Young if all do.
 *
 * <p>It strongly controls the family-wise error rate: each step divides alpha among the remaining
 * groups, and rejecting a metric never increases another p-value (Goeman and Solari 2010).
 */
public final class StepDown {
  private StepDown() {}

  /** Returns the adjusted p-values in input order, capped at 1. */
  public static double[] adjusted(List<RunScores> figures) {
    List<Group> groups = new ArrayList<>();
    for (List<Integer> places : sharing(figures).values()) {
      JointPermutations shared = new JointPermutations(places.stream().map(figures::get).toList());
      groups.add(new Group(places, shared.steps()));
    }
    return adjusted(groups, figures.size());
  }

  /**
   * Metrics that are tested jointly.
   *
   * @param places their indexes among all metrics
   * @param steps most extreme first, with indexes relative to the group
   */
  record Group(List<Integer> places, List<JointPermutations.Step> steps) {}

  /** Returns the adjusted p-values. Each metric must belong to exactly one group. */
  static double[] adjusted(List<Group> groups, int figures) {
    Queue<Remaining> left =
        new PriorityQueue<>(
            Comparator.comparingDouble(Remaining::jointP)
                .thenComparingInt(group -> group.position));
    groups.forEach(group -> left.add(new Remaining(group, left.size())));
    double[] adjusted = new double[figures];
    double largest = 0;
    while (!left.isEmpty()) {
      int remaining = left.size();
      Remaining next = left.remove();
      largest = Math.max(largest, Math.min(1, remaining * next.jointP()));
      adjusted[next.take()] = largest;
      if (!next.isEmpty()) {
        left.add(next);
      }
    }
    return adjusted;
  }

  /** Counts the groups of metrics that share their runs. */
  public static int groups(List<RunScores> figures) {
    return sharing(figures).size();
  }

  private static Map<Object, List<Integer>> sharing(List<RunScores> figures) {
    Map<Object, List<Integer>> sharing = new LinkedHashMap<>();
    for (int i = 0; i < figures.size(); i++) {
      sharing.computeIfAbsent(figures.get(i).sharing(), key -> new ArrayList<>()).add(i);
    }
    return sharing;
  }

  /** The figures of a group that are not yet adjusted. */
  private static final class Remaining {
    private final List<Integer> places;
    private final List<JointPermutations.Step> steps;
    private final int position;
    private int taken;

    Remaining(Group group, int position) {
      this.position = position;
      this.places = group.places();
      this.steps = group.steps();
    }

    double jointP() {
      return steps.get(taken).jointP();
    }

    /** Removes the next metric and returns its index. */
    int take() {
      return places.get(steps.get(taken++).figure());
    }

    boolean isEmpty() {
      return taken == steps.size();
    }
  }
}
