package org.etcdbench.report.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Jointly tests metrics of the same results with a rotation test (Langsrud 2005, "Rotation tests",
 * Statistics and Computing 15). Under the null hypothesis, the new result's contrast is a uniformly
 * random direction. The joint p-value is the fraction of directions whose largest statistic reaches
 * the observed one.
 *
 * <p>This accounts for correlated metrics and works with few results, whereas a permutation test
 * has no p-value below 1 ÷ results. It assumes log-normal scores.
 */
final class JointRotations {
  /** Estimates a p-value of 5% to about 0.2 percentage points. */
  private static final int DRAWS = 20_000;

  private static final long SEED = 20260131;

  private final int axes;
  private final double[] statistic;
  private final double[][] directions;
  private final double[] ownP;
  private final List<Integer> order;
  private final long[] exceedances;
  private final double[] most;

  /** Requires at least one metric, and spreads measured from the same results. */
  JointRotations(List<Prediction> figures) {
    this.axes = spread(figures.get(0)).levels().size();
    this.directions = figures.stream().map(JointRotations::direction).toArray(double[][]::new);
    this.statistic = Arrays.stream(directions).mapToDouble(d -> Math.abs(d[0])).toArray();
    this.ownP = figures.stream().mapToDouble(Prediction::p).toArray();
    this.order =
        IntStream.range(0, statistic.length)
            .boxed()
            .sorted(Comparator.comparingDouble(figure -> -statistic[figure]))
            .toList();
    this.exceedances = new long[statistic.length];
    this.most = new double[DRAWS];
    draw();
  }

  private static StartSpread.Measured spread(Prediction figure) {
    if (figure.spread() instanceof StartSpread.Measured measured) {
      return measured;
    }
    throw new IllegalArgumentException("the spread must be measured, got: " + figure.spread());
  }

  /** Returns a unit vector: the change, then the Helmert contrasts of the earlier results. */
  private static double[] direction(Prediction figure) {
    double[] levels = spread(figure).levels().stream().mapToDouble(level -> level).toArray();
    int degrees = levels.length - 1;
    double[] direction = new double[levels.length];
    double sum = levels[0];
    double squares = 0;
    for (int i = 1; i < levels.length; i++) {
      direction[i] = (sum - i * levels[i]) / Math.sqrt(i * (i + 1.0));
      squares += direction[i] * direction[i];
      sum += levels[i];
    }
    double t = figure.errors();
    double ofChange = t / Math.sqrt(t * t + degrees);
    double ofOthers = Math.sqrt(1 - ofChange * ofChange);
    double length = Math.sqrt(squares);
    for (int i = 1; i < levels.length; i++) {
      // identical results have no direction, so choose an arbitrary one
      direction[i] = length == 0 ? ofOthers / Math.sqrt(degrees) : direction[i] * ofOthers / length;
    }
    direction[0] = ofChange;
    return direction;
  }

  /** Returns the step-down sequence, most extreme metric first. */
  List<JointPermutations.Step> steps() {
    List<JointPermutations.Step> steps = new ArrayList<>();
    for (int place = 0; place < order.size(); place++) {
      int figure = order.get(place);
      double jointP = (exceedances[place] + 1.0) / (DRAWS + 1.0);
      // the last step tests one metric, so its own p-value is exact
      boolean alone = place == order.size() - 1;
      steps.add(
          new JointPermutations.Step(
              figure, alone ? ownP[figure] : Math.max(ownP[figure], jointP)));
    }
    return steps;
  }

  /** Returns the two-sided critical value for the most extreme metric, in standard errors. */
  double errorsAbove(double probability) {
    double part = most[(int) Math.min(DRAWS - 1L, Math.round(DRAWS * (1 - probability)))];
    return part * Math.sqrt((axes - 1) / (1 - part * part));
  }

  /** Simulates the null distribution of the maximum statistic at each step. */
  private void draw() {
    Random random = new Random(SEED);
    for (int draw = 0; draw < DRAWS; draw++) {
      double[] randomDirection = randomDirection(random);
      for (int place = order.size() - 1; place >= 0; place--) {
        int figure = order.get(place);
        most[draw] = Math.max(most[draw], along(randomDirection, figure));
        exceedances[place] += most[draw] >= statistic[figure] ? 1 : 0;
      }
    }
    Arrays.sort(most);
  }

  /** Returns a uniformly random unit vector. */
  private double[] randomDirection(Random random) {
    double[] randomDirection = new double[axes];
    double squares = 0;
    for (int i = 0; i < axes; i++) {
      randomDirection[i] = random.nextGaussian();
      squares += randomDirection[i] * randomDirection[i];
    }
    double length = Math.sqrt(squares);
    for (int i = 0; i < axes; i++) {
      randomDirection[i] /= length;
    }
    return randomDirection;
  }

  private double along(double[] randomDirection, int figure) {
    double product = 0;
    for (int i = 0; i < axes; i++) {
      product += randomDirection[i] * directions[figure][i];
    }
    return Math.abs(product);
  }
}
