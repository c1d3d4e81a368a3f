package org.etcdbench.core.capacity;

import static org.etcdbench.core.capacity.TrialLikelihood.GRID_STEP;

import com.google.common.primitives.Doubles;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import org.etcdbench.core.result.CapacityEstimate;

/**
 * The probability distribution of the capacity, given all trials. This is the Bayesian threshold
 * estimation of QUEST+ (Watson 2017), on a grid.
 *
 * <p>The {@link LimitModel models} are summed out, so trials that contradict each other widen the
 * distribution. Rates are corrected for the machine's speed as far as that explains the trials
 * better.
 */
final class LimitFit {
  /** The capacity is proportional to the reference load's throughput to one of these powers. */
  private static final double[] SENSITIVITIES = {0, 1};

  /** The grid extends this factor beyond the rates that were tried. */
  private static final double GRID_MARGIN = 2;

  /** Each tail outside the 90% interval. */
  private static final double TAIL = 0.05;

  private final MachineSpeed speed;
  private final double lowestLogRate;
  private final double[] cumulative;

  /**
   * Fits the trials.
   *
   * @param seen at least one
   */
  LimitFit(List<TrialLikelihood> seen) {
    List<Trial> trials = seen.stream().map(TrialLikelihood::trial).toList();
    speed = new MachineSpeed(trials);
    DoubleSummaryStatistics rates =
        trials.stream().mapToDouble(trial -> Math.log(trial.perSec())).summaryStatistics();
    double margin = Math.log(GRID_MARGIN);
    lowestLogRate = rates.getMin() - margin;
    cumulative =
        new double[(int) Math.ceil((rates.getMax() + margin - lowestLogRate) / GRID_STEP) + 1];
    List<double[]> models =
        Arrays.stream(SENSITIVITIES)
            .mapToObj(power -> logPosterior(seen, power))
            .flatMap(Arrays::stream)
            .toList();
    double greatest = models.stream().mapToDouble(Doubles::max).max().orElseThrow();
    double sum = 0;
    for (int i = 0; i < cumulative.length; i++) {
      for (double[] logs : models) {
        sum += Math.exp(logs[i] - greatest);
      }
      cumulative[i] = sum;
    }
  }

  /** Returns the log posterior over all trials, indexed by model and capacity. */
  private double[][] logPosterior(List<TrialLikelihood> seen, double sensitivity) {
    double[][] logs = new double[seen.get(0).curves().size()][cumulative.length];
    for (int model = 0; model < logs.length; model++) {
      Arrays.fill(logs[model], seen.get(0).curves().get(model).logPrior());
    }
    for (TrialLikelihood one : seen) {
      double logRate = Math.log(one.trial().perSec()) - sensitivity * speed.logRatio(one.trial());
      int rateIndex = (int) Math.round((logRate - lowestLogRate) / GRID_STEP);
      for (int model = 0; model < logs.length; model++) {
        TrialLikelihood.Curve curve = one.curves().get(model);
        for (int i = 0; i < cumulative.length; i++) {
          logs[model][i] += curve.at(i - rateIndex);
        }
      }
    }
    return logs;
  }

  /** The rate, in requests per second, that the capacity is below with this probability. */
  double quantile(double probability) {
    double mass = probability * cumulative[cumulative.length - 1];
    int found = Arrays.binarySearch(cumulative, mass);
    int index = found >= 0 ? found : -found - 1;
    // a grid point stands for the half step on either side of it
    double below = index == 0 ? 0 : cumulative[index - 1];
    double steps = index - 0.5 + (mass - below) / (cumulative[index] - below);
    return CapacityEstimate.round(Math.exp(lowestLogRate + steps * GRID_STEP));
  }

  /** The capacity at the machine's median speed. The interval includes its other speeds. */
  CapacityEstimate estimate() {
    return speed.widen(new CapacityEstimate(quantile(0.5), quantile(TAIL), quantile(1 - TAIL)));
  }
}
