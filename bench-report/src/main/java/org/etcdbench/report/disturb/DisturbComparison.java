package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.commons.math3.util.CombinatoricsUtils;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.disturb.DisturbAnswer.Standing;
import org.etcdbench.report.summary.DisturbedEvent;
import org.etcdbench.report.summary.DisturbedEvent.Range;

/**
 * Compares the unavailability after each event, and the cost of each lagging watch, between
 * interleaved configurations.
 *
 * <p>A difference requires that every run of one side is worse than every run of the other. With n
 * runs each, this happens by chance with probability 2 / C(2n, n), the exact two-sided rank-sum
 * test. There must be enough runs to keep that below 5% over all events and sides (Bonferroni).
 *
 * @param sides the baseline first
 */
public record DisturbComparison(List<Side> sides) {

  static final String NOT_COMPARED =
      "The results are not compared, because one is incomplete, is invalid or has lost writes or leases.";

  private static final double ALPHA = 0.05;

  public DisturbComparison {
    sides = List.copyOf(sides);
  }

  /** One configuration and its disturb result. */
  public record Side(String name, BenchResult result) {

    public DisturbAnswer answer() {
      return DisturbAnswer.of(result);
    }
  }

  /** An event after which a side's median unavailability differs from the baseline's. */
  public record Difference(String variant, String event, double gapMs, double baselineGapMs) {}

  /** The minimum number of runs per side that can show a significant difference. */
  public int runsNeeded() {
    Side baseline = sides.get(0);
    return runsNeeded(baseline.answer().events().size(), watches(baseline).size(), sides.size());
  }

  /**
   * The same number for a comparison that has not run yet.
   *
   * @param watches how many of the events are lagging watches
   */
  public static int runsNeeded(int events, int watches, int sides) {
    int figures = events + WatchFigure.values().length * watches;
    int tests = Math.max(1, figures * (sides - 1));
    int runs = 1;
    while (2.0 * tests / CombinatoricsUtils.binomialCoefficientDouble(2 * runs, runs) > ALPHA) {
      runs++;
    }
    return runs;
  }

  /** The smallest number of runs of any side. */
  public int runs() {
    return sides.stream().mapToInt(side -> side.answer().runs()).min().orElseThrow();
  }

  private boolean complete() {
    return sides.stream()
        .map(side -> side.answer().standing())
        .allMatch(standing -> standing == Standing.RESULT || standing == Standing.NOISY);
  }

  /** The statistically significant differences. */
  public List<Difference> differences() {
    if (!complete() || runs() < runsNeeded()) {
      return List.of();
    }
    List<DisturbedEvent> baseline = sides.get(0).answer().events();
    List<Difference> found = new ArrayList<>();
    for (Side side : sides.subList(1, sides.size())) {
      List<DisturbedEvent> events = side.answer().events();
      for (int i = 0; i < Math.min(events.size(), baseline.size()); i++) {
        DisturbedEvent own = events.get(i);
        DisturbedEvent base = baseline.get(i);
        if (alwaysWorse(own, base) || alwaysWorse(base, own)) {
          found.add(
              new Difference(
                  side.name(), own.first().event(), gapMs(own).median(), gapMs(base).median()));
        }
      }
    }
    return found;
  }

  /** A figure of a lagging watch in which a side differs from the baseline, with both medians. */
  public record WatchDifference(
      String variant, String event, String figure, double value, double baselineValue) {}

  /** The statistically significant differences in the cost of lagging watches. */
  public List<WatchDifference> watchDifferences() {
    return costDifferences().stream()
        .map(
            one ->
                new WatchDifference(
                    one.variant(),
                    one.event(),
                    one.figure().name().toLowerCase(Locale.ROOT),
                    one.value(),
                    one.baseline()))
        .toList();
  }

  private List<WatchCosts.Difference> costDifferences() {
    if (!complete() || runs() < runsNeeded()) {
      return List.of();
    }
    List<WatchCosts> baseline = watches(sides.get(0));
    List<WatchCosts.Difference> found = new ArrayList<>();
    for (Side side : sides.subList(1, sides.size())) {
      List<WatchCosts> own = watches(side);
      for (int i = 0; i < Math.min(own.size(), baseline.size()); i++) {
        found.addAll(own.get(i).differences(side.name(), baseline.get(i)));
      }
    }
    return found;
  }

  private static List<WatchCosts> watches(Side side) {
    return side.answer().events().stream()
        .flatMap(event -> WatchCosts.of(event.runs()).stream())
        .toList();
  }

  private static boolean alwaysWorse(DisturbedEvent one, DisturbedEvent other) {
    return !one.unmeasured()
        && !other.unmeasured()
        && one.caused(Figure.GAP_MS)
        && gapMs(one).min() > gapMs(other).max();
  }

  private static Range gapMs(DisturbedEvent event) {
    return event.range(Figure.GAP_MS).orElseThrow();
  }

  /** The conclusion, followed by each side's problems and target outcomes. */
  public List<String> sentences() {
    List<String> sentences =
        new ArrayList<>(complete() ? ElectionTimeouts.sentences(sides) : List.of());
    if (unmeasured()) {
      sentences.add(
          "Unavailability is not compared where a quorum kept serving, but no client was connected to it.");
    }
    sentences.addAll(conclusion());
    costDifferences().forEach(one -> sentences.add(one.sentence(sides.get(0).name())));
    for (Side side : sides) {
      DisturbAnswer answer = side.answer();
      if (answer.standing() != Standing.RESULT) {
        sentences.add(
            side.name() + " is " + answer.standing() + ". " + String.join(" ", reasons(side)));
      } else {
        DisturbAnswer.targets(side.result())
            .forEach(target -> sentences.add(side.name() + ": " + target));
      }
    }
    List<WriteAudit> clean =
        sides.stream()
            .flatMap(side -> side.result().disturbed().flatMap(DisturbResult::audited).stream())
            .filter(WriteAudit::clean)
            .toList();
    if (clean.size() == sides.size()) {
      String skipped =
          clean.stream()
              .flatMap(audit -> audit.notChecked().stream())
              .distinct()
              .sorted()
              .collect(Collectors.joining(", "));
      sentences.add(
          "No acknowledged write was lost"
              + (skipped.isEmpty() ? "." : " (not checked in every run: " + skipped + ")."));
    }
    return sentences;
  }

  /** Whether the sides are storage tests, for which {@link StorageComparison} applies instead. */
  public boolean isOfStorage() {
    return sides.get(0).result().storageRuns().isPresent();
  }

  private boolean unmeasured() {
    return sides.stream()
        .flatMap(side -> side.answer().events().stream())
        .anyMatch(DisturbedEvent::unmeasured);
  }

  private static Collection<String> reasons(Side side) {
    DisturbAnswer answer = side.answer();
    return switch (answer.standing()) {
      case INVALID -> DisturbAnswer.findings(side.result());
      case NOISY -> DisturbAnswer.noise(side.result());
      case LOST -> DisturbAnswer.loss(side.result()).stream().toList();
      case PARTIAL, RESULT -> answer.sentences();
    };
  }

  private List<String> conclusion() {
    if (!complete()) {
      return List.of(NOT_COMPARED);
    }
    if (runs() < runsNeeded()) {
      return List.of(
          "With "
              + Units.count(runs(), "run")
              + " each, a difference cannot be told from chance. Use --runs "
              + runsNeeded()
              + " or more.");
    }
    if (differences().isEmpty() && costDifferences().isEmpty() && !unmeasured()) {
      return List.of(
          "No difference in unavailability"
              + (watches(sides.get(0)).isEmpty() ? "" : " or in the cost of the watch")
              + " was found in "
              + runs()
              + " runs each. One within the ranges below cannot be ruled out.");
    }
    return differences().stream()
        .map(
            one ->
                "After "
                    + one.event()
                    + ", "
                    + one.variant()
                    + " was unavailable for "
                    + Units.time(one.gapMs())
                    + " and "
                    + sides.get(0).name()
                    + " for "
                    + Units.time(one.baselineGapMs())
                    + " (medians; the ranges do not overlap).")
        .toList();
  }
}
