package org.etcdbench.report.scaleout;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.etcdbench.report.scaleout.Advice.Effort;
import org.etcdbench.report.scaleout.Advice.Option;
import org.etcdbench.report.scaleout.Advice.Rank;
import org.etcdbench.report.scaleout.Forecast.Range;
import org.etcdbench.report.summary.Objective;

/**
 * Chooses among the options for a cluster with slow members, from the figures that the table shows.
 * docs/guides/scale-out.md states the rule.
 *
 * @param options the present cluster first
 */
record Recommendation(List<Option> options) {
  static final int MIN_MEMBERS = 3;

  /** An option is about as fast as another within the usual errors of the model for writes. */
  private static final double SIMILAR_FACTOR = 1.25;

  private static final double SIMILAR_MARGIN_MS = 2;

  private static final Comparator<Option> FASTEST_FIRST =
      Comparator.comparingDouble(one -> meanMs(one).value());

  private static final Comparator<Option> PREFERRED_FIRST =
      Comparator.comparingInt(Option::failuresTolerated)
          .reversed()
          .thenComparing(Option::effort)
          .thenComparing(FASTEST_FIRST);

  /** The options with their ranks. */
  List<Option> ranked() {
    Optional<Option> best = best(any -> true);
    Optional<Option> withoutHardware = best(one -> one.effort() != Effort.HARDWARE);
    return options.stream()
        .map(
            one -> {
              if (best.equals(Optional.of(one))) {
                return one.ranked(Rank.RECOMMENDED);
              }
              boolean second =
                  withoutHardware.equals(Optional.of(one))
                      && best.filter(first -> first.effort() == Effort.HARDWARE).isPresent();
              return one.ranked(second ? Rank.BEST_WITHOUT_HARDWARE : Rank.OTHER);
            })
        .toList();
  }

  private Option now() {
    return options.get(0);
  }

  private Optional<Option> best(Predicate<Option> available) {
    List<Option> candidates =
        options.stream()
            .filter(available)
            .filter(one -> hasSoundSize(one) && (one.equals(now()) || isFaster(one)))
            .toList();
    return candidates.stream()
        .filter(now().targets().isEmpty() ? aboutAsFastAsBest(candidates) : Recommendation::meets)
        .min(PREFERRED_FIRST);
  }

  /**
   * The intervals do not decide this, because most of their doubt affects all options alike. A wide
   * one would make an option that is twice as slow count as equal.
   */
  private Predicate<Option> aboutAsFastAsBest(List<Option> candidates) {
    double limitMs =
        candidates.stream()
            .filter(this::isFaster)
            .min(FASTEST_FIRST)
            .map(fastest -> SIMILAR_FACTOR * meanMs(fastest).value() + SIMILAR_MARGIN_MS)
            .orElse(0.0);
    return one -> isFaster(one) && meanMs(one).value() <= limitMs;
  }

  /** Whether an option's whole interval is below that of the present cluster. */
  boolean isFaster(Option option) {
    return option.meanMs().filter(ms -> ms.high() < meanMs(now()).low()).isPresent();
  }

  static boolean hasSoundSize(Option option) {
    return option.members() >= MIN_MEMBERS && option.members() % 2 == 1;
  }

  /** After a stopped measurement, a change can still be chosen, but doing nothing cannot. */
  private static boolean meets(Option option) {
    return option.targets().stream()
        .allMatch(
            check ->
                check.verdict() == Objective.Verdict.MET
                    || (check.metButForStop() && option.effort() != Effort.NONE));
  }

  private static Range meanMs(Option option) {
    return option.meanMs().orElseThrow();
  }
}
