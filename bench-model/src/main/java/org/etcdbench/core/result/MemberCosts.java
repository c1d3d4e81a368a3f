package org.etcdbench.core.result;

import com.google.common.math.PairedStatsAccumulator;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members' costs in a run, or their means over the runs of a test, with the figures that are
 * needed to compare memory at equal work. An unknown figure is NaN.
 */
public final class MemberCosts {
  /** Revisions that differ by less than this fraction count as the same amount of data. */
  private static final double SAME_WORK = 0.05;

  /** Covers a build that is half as fast, with a warm-up that is longer than the measurement. */
  private static final double MAX_EXTRAPOLATION = 2;

  private static final String FIRST_REVISION = "revision.first";
  private static final String LAST_REVISION = "revision.last";

  private static final String REVISION_SPAN = "revision.span";

  private static final List<String> NAMES =
      Stream.concat(
              Arrays.stream(MemberCost.values()).map(MemberCost::label),
              Stream.of(
                  growth(MemberCost.HEAP),
                  growth(MemberCost.RESIDENT),
                  FIRST_REVISION,
                  LAST_REVISION,
                  slope(MemberCost.HEAP),
                  slope(MemberCost.RESIDENT),
                  REVISION_SPAN))
          .toList();

  /** In the order of {@link #NAMES}. An array is compact, and a trend holds one for every row. */
  private final double[] figures;

  private MemberCosts(double[] figures) {
    this.figures = figures;
  }

  /** Asks for each figure once, by its name and in the order of {@link #figures}. */
  public static MemberCosts from(ToDoubleFunction<String> figure) {
    return new MemberCosts(NAMES.stream().mapToDouble(figure).toArray());
  }

  /** Whether the figures depend on the member's metric with this key. */
  public static boolean needs(String key) {
    int labels = key.indexOf('{');
    String name = labels < 0 ? key : key.substring(0, labels);
    return MemberCost.METRICS.contains(name) || name.equals(EtcdMetric.REVISION.id());
  }

  /** The costs in one run. */
  public static MemberCosts of(RunResult run) {
    List<MemberMetrics> members = run.observations().map(Observations::members).orElse(List.of());
    Map<String, Double> known = new HashMap<>();
    for (MemberCost cost : MemberCost.values()) {
      known.put(cost.label(), cost.of(run));
      cost.peak(members).ifPresent(peak -> known.put(growth(cost), peak.max() - peak.first()));
    }
    members.stream()
        .flatMap(member -> member.gauge(EtcdMetric.REVISION.id()).stream())
        .findFirst()
        .ifPresent(
            revision -> {
              known.put(FIRST_REVISION, revision.first());
              known.put(LAST_REVISION, revision.last());
            });
    return from(name -> known.getOrDefault(name, Double.NaN));
  }

  /** The means over the measured runs. A figure that one run lacks is unknown. */
  public static MemberCosts of(ScenarioResult row) {
    List<MemberCosts> runs = withSlopes(row.measuredRuns().stream().map(MemberCosts::of).toList());
    return from(
        name -> runs.stream().mapToDouble(run -> run.figure(name)).average().orElse(Double.NaN));
  }

  /**
   * Adds to the costs of each run of one test how memory rises with the revision from run to run.
   * Reads store nothing themselves, but shared members hold what earlier tests wrote.
   */
  public static List<MemberCosts> withSlopes(List<MemberCosts> runs) {
    Map<String, Double> fitted = new HashMap<>();
    DoubleSummaryStatistics revisions =
        runs.stream().mapToDouble(MemberCosts::lastRevision).summaryStatistics();
    if (revisions.getMax() > revisions.getMin()) {
      fitted.put(REVISION_SPAN, revisions.getMax() - revisions.getMin());
      for (MemberCost memory : List.of(MemberCost.HEAP, MemberCost.RESIDENT)) {
        PairedStatsAccumulator line = new PairedStatsAccumulator();
        runs.forEach(run -> line.add(run.lastRevision(), run.get(memory)));
        double leastSquares = line.populationCovariance() / line.xStats().populationVariance();
        fitted.put(slope(memory), Math.max(0, leastSquares));
      }
    }
    return runs.stream()
        .map(run -> from(name -> fitted.getOrDefault(name, run.figure(name))))
        .toList();
  }

  private static String slope(MemberCost memory) {
    return memory.label() + ".slope";
  }

  private static String growth(MemberCost memory) {
    return memory.label() + ".growth";
  }

  private double figure(String name) {
    return figures[NAMES.indexOf(name)];
  }

  /** Whether any cost is known. */
  public boolean any() {
    return Arrays.stream(MemberCost.values()).anyMatch(cost -> !Double.isNaN(get(cost)));
  }

  /** One cost, in the unit that its constant states. */
  public double get(MemberCost cost) {
    return figure(cost.label());
  }

  /** The members' revision when the measurement ended. */
  public double lastRevision() {
    return figure(LAST_REVISION);
  }

  /**
   * Estimates a peak of memory at another revision from its growth during the measurement, or else
   * from its {@linkplain #withSlopes slope between runs}. NaN if that revision is too far from the
   * measured ones.
   *
   * @throws IllegalArgumentException if the cost is not memory
   */
  public double memoryAt(MemberCost cost, double revision) {
    if (!cost.memory()) {
      throw new IllegalArgumentException("cost must be a kind of memory, got: " + cost.label());
    }
    double distance = revision - lastRevision();
    double written = lastRevision() - figure(FIRST_REVISION);
    double bytesPerRevision =
        Math.abs(distance) <= MAX_EXTRAPOLATION * written && written > 0
            ? figure(growth(cost)) / written
            : Math.abs(distance) <= figure(REVISION_SPAN) ? figure(slope(cost)) : Double.NaN;
    if (!Double.isNaN(bytesPerRevision)) {
      // memory that a load needs at once, such as buffers, does not grow with the revision
      return get(cost) + Math.min(bytesPerRevision, get(cost) / lastRevision()) * distance;
    }
    return Math.abs(distance) <= SAME_WORK * lastRevision() ? get(cost) : Double.NaN;
  }

  /** All figures by their names in {@code run.json}, always in the same order. */
  public Map<String, Double> figures() {
    Map<String, Double> named = new LinkedHashMap<>();
    NAMES.forEach(name -> named.put(name, figure(name)));
    return named;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MemberCosts costs && Arrays.equals(figures, costs.figures);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(figures);
  }

  @Override
  public String toString() {
    return figures().toString();
  }
}
