package org.etcdbench.report.trend;

import com.google.common.primitives.Doubles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.etcdbench.report.trend.Standing.Kind;

/**
 * Decides whether a series has a loss, by comparing each level with a baseline level. Only a
 * lasting improvement or an accepted result moves the baseline.
 */
final class Levels {
  /** A better level must last for a week of nights, or else its end is no loss. */
  private static final int LASTING_POINTS = 7;

  /** The number of points up to an accepted one that show which level was accepted. */
  private static final int ACCEPTED_POINTS = 5;

  /**
   * The points between two changes.
   *
   * @param to exclusive
   * @param mean without outliers
   */
  private record Level(int from, int to, double mean) {
    boolean lasting() {
      return to - from >= LASTING_POINTS;
    }
  }

  private final double[] costs;
  private final boolean[] outlier;
  private final int[] accepted;
  private final Limits limits;

  /**
   * Prepares to judge a series.
   *
   * @param costs logarithms, of which higher ones are worse
   * @param accepted the indices of the accepted results
   */
  Levels(double[] costs, int[] accepted, Limits limits) {
    this.costs = costs;
    this.outlier = Outliers.in(costs);
    this.accepted = accepted;
    this.limits = limits;
  }

  /** The standing after these changes. Levels that are too short to confirm one do not count. */
  Standing standing(List<ChangePoint> changes) {
    List<Level> levels = levels(changes);
    Kind kind = Kind.UNCHANGED;
    int acceptedUpTo = 0;
    if (levels.isEmpty()) {
      return new Standing(kind, acceptedUpTo);
    }
    Level baseline = levels.get(0);
    OptionalDouble lossLevel = OptionalDouble.empty();
    for (int i = 1; i < levels.size(); i++) {
      Level before = levels.get(i - 1);
      Level level = levels.get(i);
      boolean rose = level.mean() > before.mean();
      boolean afterStreak = !before.lasting() && before.mean() < baseline.mean();
      boolean open = kind == Kind.WORSE || kind == Kind.NOT_RECOVERED;
      boolean loss =
          (rose && !afterStreak) || ((rose || open) && worse(level, baseline, lossLevel));
      boolean approved = isAccepted(before, level, i + 1 == levels.size());
      if (loss && !approved) {
        kind = rose ? Kind.WORSE : Kind.NOT_RECOVERED;
        lossLevel = OptionalDouble.of(level.mean());
        continue;
      }
      kind = rose ? (loss ? Kind.ACCEPTED : Kind.UNCHANGED) : Kind.BETTER;
      acceptedUpTo = approved ? level.from() + 1 : acceptedUpTo;
      if (loss || (level.lasting() && (approved || level.mean() < baseline.mean()))) {
        baseline = level;
        lossLevel = OptionalDouble.empty();
      }
    }
    return new Standing(kind, acceptedUpTo);
  }

  private List<Level> levels(List<ChangePoint> changes) {
    List<Level> levels = new ArrayList<>();
    int from = 0;
    for (int i = 0; i <= changes.size(); i++) {
      int to = i == changes.size() ? costs.length : changes.get(i).index();
      double[] values = usual(from, to);
      if (values.length >= LastingChanges.MIN_POINTS) {
        levels.add(new Level(from, to, StudentT.mean(values, 0, values.length)));
      }
      from = to;
    }
    return levels;
  }

  private double[] values(Level level) {
    return usual(level.from(), level.to());
  }

  private double[] usual(int from, int to) {
    return IntStream.range(from, to).filter(i -> !outlier[i]).mapToDouble(i -> costs[i]).toArray();
  }

  /**
   * A level that is nearer to a known loss than to the baseline needs no significance, because too
   * few results must not end that loss.
   */
  private boolean worse(Level level, Level baseline, OptionalDouble lossLevel) {
    double[] both = Doubles.concat(values(baseline), values(level));
    Shift shift = new StudentT().compare(both, 0, values(baseline).length, both.length);
    boolean nearLoss =
        lossLevel.isPresent() && level.mean() > (baseline.mean() + lossLevel.getAsDouble()) / 2;
    return shift.ratio() > 1
        && shift.magnitude() > limits.minMagnitude()
        && (nearLoss || shift.pValue() < limits.maxPValue());
  }

  /** The last level also has the newest points, which are too few for one of their own. */
  private boolean isAccepted(Level before, Level level, boolean last) {
    return Arrays.stream(accepted)
        .filter(point -> point >= before.from() && (last || point < level.to()))
        .filter(point -> point >= level.from() || mayBelongTo(level, point, before))
        .anyMatch(point -> staysAt(point, level));
  }

  /** Whether the level may have begun by this point, since noise moves the estimated start. */
  private boolean mayBelongTo(Level level, int point, Level before) {
    double[] earlier = usual(before.from(), point);
    double[] between = usual(point + 1, level.from());
    // an accepted spike must not outweigh the healthy results that follow it
    double[] own = {Math.min(costs[point], level.mean())};
    double[] all = Doubles.concat(earlier, own, between, values(level));
    return PlausibleStarts.of(all, all.length - values(level).length).lastBefore() < earlier.length;
  }

  /** Whether the level's later points are no worse than the accepted one, apart from noise. */
  private boolean staysAt(int point, Level level) {
    double[] later = usual(Math.max(level.from(), point + 1), level.to());
    if (later.length < LastingChanges.MIN_POINTS) {
      return true;
    }
    int first = Math.min(point, Math.max(level.from(), point + 1 - ACCEPTED_POINTS));
    double approved =
        Math.max(costs[point], Spikes.median(Arrays.copyOfRange(costs, first, point + 1)));
    double noise =
        Math.max(Outliers.medianDeviation(costs), Outliers.medianDeviation(values(level)));
    return StudentT.mean(later, 0, later.length) - approved
        <= Math.max(Math.log1p(limits.minMagnitude()), Spikes.limit(noise));
  }
}
