package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.summary.StorageFigure;
import org.jspecify.annotations.Nullable;

/**
 * Compares the storage figures of interleaved configurations.
 *
 * <p>Runs on the same database in the same round form a pair. Each figure gets a t-test on the
 * logarithms of its ratios over all pairs, against a change of 10%. Bonferroni's correction keeps
 * the chance of any false difference below 5%.
 *
 * @param sides the baseline first
 */
public record StorageComparison(List<DisturbComparison.Side> sides) {
  /** With fewer pairs, the t-test finds almost nothing. */
  public static final int PAIRS_ADVISED = 6;

  private static final double ALPHA = 0.05;
  private static final double NEGLIGIBLE = 1.1;
  private static final int MIN_PAIRS = 3;

  public StorageComparison {
    sides = List.copyOf(sides);
  }

  /**
   * The change of one figure relative to the baseline.
   *
   * @param baseline the baseline's geometric mean over all pairs
   * @param value the variant's geometric mean over all pairs
   * @param interval that of the ratio, which excludes 1 only if it does so after the correction for
   *     all figures; null with too few pairs
   * @param differs whether the difference significantly exceeds 10%
   */
  public record Change(
      String variant,
      StorageFigure figure,
      double baseline,
      double value,
      @Nullable Interval interval,
      int pairs,
      boolean differs) {
    /** The value divided by the baseline's. */
    public double ratio() {
      return value / baseline;
    }

    /** Whether the runs rule out that the sides are equal, even if only by a negligible amount. */
    boolean beyondNoise() {
      return differs || (interval != null && !interval.contains(1));
    }
  }

  /** The values of a figure on two sides, in the order of the rounds. */
  private record Pairs(
      String variant, StorageFigure figure, List<Double> baseValues, List<Double> otherValues) {
    double[] base() {
      return baseValues.stream().mapToDouble(Double::doubleValue).toArray();
    }

    double[] other() {
      return otherValues.stream().mapToDouble(Double::doubleValue).toArray();
    }
  }

  /** Every figure that the baseline and another side both have. */
  public List<Change> changes() {
    List<Pairs> all =
        sides.stream()
            .skip(1)
            .flatMap(
                side ->
                    Stream.of(StorageFigure.values())
                        .filter(StorageFigure::performance)
                        .map(figure -> pairs(side, figure)))
            .filter(pairs -> pairs.base().length > 0)
            .toList();
    boolean complete = complete();
    return all.stream().map(pairs -> change(pairs, all.size(), complete)).toList();
  }

  private static Change change(Pairs pairs, int figures, boolean complete) {
    double base = StatUtils.geometricMean(pairs.base());
    double other = StatUtils.geometricMean(pairs.other());
    Optional<LogEstimate> estimate =
        LogEstimate.paired(pairs.base(), pairs.other())
            .filter(any -> pairs.base().length >= MIN_PAIRS);
    return new Change(
        pairs.variant(),
        pairs.figure(),
        base,
        other,
        estimate
            .map(one -> one.interval(other / base, Math.min(1, figures * one.pBeyond(1))))
            .orElse(null),
        pairs.base().length,
        estimate.filter(one -> complete && one.pBeyond(NEGLIGIBLE) < ALPHA / figures).isPresent());
  }

  /** All sides run the same rounds in the same order. */
  private Pairs pairs(DisturbComparison.Side side, StorageFigure figure) {
    List<StorageRun> base = runs(sides.get(0));
    List<StorageRun> other = runs(side);
    List<double[]> both =
        IntStream.range(0, Math.min(base.size(), other.size()))
            .mapToObj(
                i ->
                    DoubleStream.concat(
                            figure.of(base.get(i)).stream(), figure.of(other.get(i)).stream())
                        .filter(value -> value > 0)
                        .toArray())
            .filter(pair -> pair.length == 2)
            .toList();
    return new Pairs(
        side.name(),
        figure,
        both.stream().map(pair -> pair[0]).toList(),
        both.stream().map(pair -> pair[1]).toList());
  }

  private static List<StorageRun> runs(DisturbComparison.Side side) {
    return side.result().storageRuns().orElse(List.of());
  }

  /** The number of rounds that all sides finished. */
  public int pairs() {
    return sides.stream().mapToInt(side -> runs(side).size()).min().orElseThrow();
  }

  boolean complete() {
    return sides.stream()
        .allMatch(
            side ->
                StorageAnswer.of(side.result()).orElseThrow().standing()
                    == DisturbAnswer.Standing.RESULT);
  }

  /** The conclusion, followed by each side's problems and target outcomes. */
  public List<String> sentences() {
    List<String> sentences = new ArrayList<>(conclusion());
    changes().stream()
        .filter(change -> change.pairs() < pairs())
        .forEach(
            change ->
                sentences.add(
                    change.figure().label()
                        + " was measured in only "
                        + change.pairs()
                        + " of "
                        + pairs()
                        + " pairs of runs; if it lacks requests, raise -p rate."));
    for (DisturbComparison.Side side : sides) {
      Stream.concat(
              StorageAnswer.problems(side.result(), side.answer()).stream(),
              StorageAnswer.targets(side.result()).stream())
          .forEach(sentence -> sentences.add(side.name() + ": " + sentence));
    }
    sides.stream()
        .flatMap(side -> DisturbAnswer.warnings(side.result()).stream())
        .distinct()
        .forEach(sentences::add);
    return sentences;
  }

  private List<String> conclusion() {
    if (!complete()) {
      return List.of(DisturbComparison.NOT_COMPARED);
    }
    List<String> found =
        changes().stream()
            .filter(Change::differs)
            .map(
                change ->
                    change.figure().label()
                        + " is "
                        + change.figure().unit().text(change.value())
                        + " with "
                        + change.variant()
                        + " and "
                        + change.figure().unit().text(change.baseline())
                        + " with "
                        + sides.get(0).name()
                        + ".")
            .toList();
    if (!found.isEmpty()) {
      return found;
    }
    return List.of(
        "No difference above 10% was confirmed in "
            + Units.count(pairs(), "pair")
            + " of runs. "
            + (pairs() < PAIRS_ADVISED
                ? "That is too few to rule one out; raise --runs to get at least "
                    + PAIRS_ADVISED
                    + "."
                : "One within the intervals below cannot be ruled out."));
  }
}
