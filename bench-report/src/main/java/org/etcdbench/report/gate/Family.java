package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.stats.RankLimit;
import org.etcdbench.report.stats.RunsNeeded;
import org.etcdbench.report.stats.StepDown;
import org.jspecify.annotations.Nullable;

/**
 * Judges the metrics of interleaved runs jointly, correcting for multiple comparisons. See {@code
 * docs/reference/method.md}.
 */
final class Family {
  private final List<Candidate> all;

  /** The candidates that are tested by ranks. */
  private final List<Candidate> candidates;

  Family(List<Candidate> candidates) {
    this.all = List.copyOf(candidates);
    this.candidates = all.stream().filter(candidate -> !candidate.paired()).toList();
  }

  /** Returns a verdict for each candidate, in order. */
  List<GatedFigure> judge() {
    double[] adjusted = StepDown.adjusted(candidates.stream().map(Candidate::scores).toList());
    PairedFamily pairs = new PairedFamily(all.stream().filter(Candidate::paired).toList());
    List<GatedFigure> figures = new ArrayList<>();
    int ranked = 0;
    for (Candidate candidate : all) {
      figures.add(
          candidate.paired() ? pairs.judge(candidate) : judge(candidate, adjusted[ranked++]));
    }
    return figures;
  }

  private GatedFigure judge(Candidate candidate, double p) {
    if (candidate.singleRuns()) {
      return inconclusive(candidate, p, "single runs");
    }
    Decision decision = Decision.on(candidate, p, "too few runs");
    return decision.verdict() == GateVerdict.INCONCLUSIVE
        ? inconclusive(candidate, p, decision.reason())
        : new GatedFigure(
            candidate, p, decision.verdict(), decision.reason(), null, visible(candidate), null);
  }

  /** The minimum detectable change; null if there are too few runs or their variance is unknown. */
  private @Nullable Double visible(Candidate candidate) {
    return hasTooFewRuns(candidate) || Double.isNaN(candidate.cv())
        ? null
        : RunsNeeded.visibleChange(
            candidate.cv(),
            candidate.baseRuns(),
            candidate.runs(),
            GateRules.ALPHA / candidates.size());
  }

  private GatedFigure inconclusive(Candidate candidate, double p, String reason) {
    double alpha = GateRules.ALPHA / candidates.size();
    boolean unknown = Double.isNaN(candidate.cv());
    int runs =
        unknown
            ? RunsNeeded.leastFor(alpha)
            : RunsNeeded.perSide(candidate.cv(), candidate.tolerance(), alpha);
    return new GatedFigure(
        candidate,
        p,
        GateVerdict.INCONCLUSIVE,
        reason,
        new RunsAdvice(runs, unknown),
        visible(candidate),
        null);
  }

  /** Advice for when a metric has too few runs to ever reach significance; otherwise empty. */
  Optional<String> hopeless() {
    return candidates.stream()
        .max(Comparator.comparingDouble(Candidate::minPValue))
        .filter(this::hasTooFewRuns)
        .map(this::hopeless);
  }

  private boolean hasTooFewRuns(Candidate candidate) {
    return RankLimit.tooFewRuns(candidate.baseRuns(), candidate.runs(), groups());
  }

  /** The number of groups of metrics that share runs, which bounds the p-value correction. */
  private int groups() {
    return StepDown.groups(candidates.stream().map(Candidate::scores).toList());
  }

  private String hopeless(Candidate worst) {
    int base = worst.baseRuns();
    int runs = worst.runs();
    int needed = RunsNeeded.leastFor(GateRules.ALPHA / groups());
    String have =
        base == runs ? Units.count(base, "run") + " per side" : base + " and " + runs + " runs";
    return "with "
        + have
        + " and "
        + Units.count(candidates.size(), "metric")
        + ", no difference can be statistically significant: measure at least "
        + needed
        + " runs per side"
        + shortSides(base, runs, needed);
  }

  /** Names the sides with too few runs; empty if both have the same number. */
  private static String shortSides(int base, int runs, int needed) {
    if (base == runs) {
      return "";
    }
    List<String> sides = new ArrayList<>();
    if (base < needed) {
      sides.add("the baseline has " + base);
    }
    if (runs < needed) {
      sides.add("the result has " + runs);
    }
    return " (" + String.join(", ", sides) + ")";
  }
}
