package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityResult.End;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.digits.Amounts;
import org.etcdbench.report.digits.Decimals;

/**
 * What searches have found of the capacity of one test at one cluster size.
 *
 * @param test in words: {@code writes to the leader}
 * @param members cluster size
 * @param searches in their order, at least one
 * @param bottleneck what limits the rates that fail, with its evidence; empty if nothing tells
 * @param throttled whether the latencies include the pauses of a CPU quota
 */
public record CapacityAnswer(
    String test, int members, List<CapacityResult> searches, String bottleneck, boolean throttled) {
  /** An answer that was held for less is no more than a first idea. */
  private static final double CONFIRMED_SECONDS = 180;

  private static final int SECONDS_PER_MINUTE = 60;

  /** So many searches say something of how much they differ. */
  private static final int LEAST_FOR_INTERVAL = 5;

  /** Copies the list. */
  public CapacityAnswer {
    Objects.requireNonNull(test, "test is null");
    Objects.requireNonNull(bottleneck, "bottleneck is null");
    searches = List.copyOf(searches);
  }

  /** For searches that no quota throttled. */
  public CapacityAnswer(
      String test, int members, List<CapacityResult> searches, String bottleneck) {
    this(test, members, searches, bottleneck, false);
  }

  /** How far to rely on it. */
  public enum Standing {
    /** Within the width that was asked for, and held for minutes. */
    RESULT,
    /** Within that width, or an idea of it, but held for seconds only. */
    PRELIMINARY,
    /** Too little was seen to say where between two rates the capacity lies. */
    UNDECIDED,
    /** No rate that was tried is within the target. */
    NONE,
    /** The load generator could not send more: the cluster holds at least this. */
    GENERATOR,
    /** Stopped before it was known. */
    PARTIAL
  }

  /** All answers of a result, in its order. */
  public static List<CapacityAnswer> of(BenchResult result) {
    List<ScenarioResult> tests =
        result.searches().stream()
            .map(search -> new ScenarioResult(search.scenario(), List.of(), new Verdict(List.of())))
            .toList();
    RowWords words =
        RowWords.of(tests, Set.of(ScenarioKey.MEMBERS, ScenarioKey.RATE, ScenarioKey.CONNS));
    Map<List<String>, List<CapacityResult>> byTest = new LinkedHashMap<>();
    for (int i = 0; i < tests.size(); i++) {
      byTest
          .computeIfAbsent(keys(tests.get(i)), key -> new ArrayList<>())
          .add(result.searches().get(i));
    }
    List<CapacityAnswer> answers = new ArrayList<>();
    for (List<CapacityResult> searches : byTest.values()) {
      ScenarioResult row =
          new ScenarioResult(searches.get(0).scenario(), List.of(), new Verdict(List.of()));
      String details = words.details(row);
      answers.add(
          new CapacityAnswer(
              words.subject(row) + (details.isEmpty() ? "" : ", " + details),
              row.scenario().members(),
              searches,
              bottleneck(result, searches),
              result.scenarios().stream()
                  .anyMatch(trial -> keys(trial).equals(keys(row)) && trial.throttled())));
    }
    return answers;
  }

  /** What tells a test from others, whatever its rate. */
  private static List<String> keys(ScenarioResult row) {
    return Stream.of(ScenarioKey.values())
        .filter(key -> key != ScenarioKey.RATE)
        .map(key -> row.key(key).orElse(""))
        .toList();
  }

  /** Of the lowest rate that fails, or else the highest that holds. */
  private static String bottleneck(BenchResult result, List<CapacityResult> searches) {
    CapacityResult search = searches.get(searches.size() - 1);
    return Stream.of(search.fails(), search.holds())
        .flatMap(Optional::stream)
        .flatMap(perSec -> cause(result, search, perSec).stream())
        .filter(cause -> cause.kind() != Cause.Kind.NONE && cause.kind() != Cause.Kind.UNKNOWN)
        .findFirst()
        .map(Cause::text)
        .orElse("");
  }

  private static Optional<Cause> cause(BenchResult result, CapacityResult search, double perSec) {
    List<String> test =
        keys(new ScenarioResult(search.scenario(), List.of(), new Verdict(List.of())));
    return result.scenarios().stream()
        .filter(
            row ->
                row.scenario().load() instanceof OpenLoad load
                    && load.rate().equals(new Rate.Constant(perSec)))
        .filter(row -> keys(row).equals(test))
        .findFirst()
        .flatMap(ScenarioResult::foundCause);
  }

  /** The highest rate that holds: the median of several searches; empty if none does. */
  public Optional<Double> holds() {
    List<Double> all = sorted();
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get((all.size() - 1) / 2));
  }

  private List<Double> sorted() {
    return searches.stream().flatMap(search -> search.holds().stream()).sorted().toList();
  }

  /** The lowest rate that fails, over all searches; empty if none did. */
  public Optional<Double> fails() {
    return searches.stream().flatMap(search -> search.fails().stream()).min(Double::compare);
  }

  /**
   * Between which rates the median of searches like these lies, in 15 of 16 cases; empty of fewer
   * than five. The median lies beyond the extremes of n of them with a chance of 2 / 2ⁿ.
   */
  public Optional<List<Double>> interval() {
    List<Double> all = sorted();
    return all.size() < LEAST_FOR_INTERVAL
        ? Optional.empty()
        : Optional.of(List.of(all.get(0), all.get(all.size() - 1)));
  }

  /** How far to rely on it. */
  public Standing standing() {
    List<End> ends = searches.stream().map(CapacityResult::end).toList();
    if (ends.contains(End.INTERRUPTED)
        || ends.contains(End.FAILED)
        || ends.contains(End.OTHERS_WAITED)) {
      return Standing.PARTIAL;
    }
    if (ends.contains(End.GENERATOR)) {
      return Standing.GENERATOR;
    }
    if (searches.get(0).asked().isPresent()) {
      return switch (searches.get(0).askedVerdict()) {
        case HOLDS -> Standing.RESULT;
        case FAILS -> Standing.NONE;
        case UNDECIDED -> Standing.UNDECIDED;
      };
    }
    if (holds().isEmpty()) {
      return fails().isPresent() ? Standing.NONE : Standing.UNDECIDED;
    }
    boolean open =
        searches.stream()
            .anyMatch(search -> !search.narrow() && search.end() != End.HIGHEST_ALLOWED);
    if (open) {
      return Standing.UNDECIDED;
    }
    return heldSeconds() >= CONFIRMED_SECONDS ? Standing.RESULT : Standing.PRELIMINARY;
  }

  /** For how long the rate that holds was held, in the search that held it for the least time. */
  public double heldSeconds() {
    return searches.stream()
        .mapToDouble(search -> search.holds().map(search::heldSeconds).orElse(0.0))
        .min()
        .orElse(0);
  }

  /** The answer in a sentence. */
  public String sentence() {
    CapacityResult first = searches.get(0);
    if (first.asked().isPresent()) {
      return asked(first, first.asked().get());
    }
    String who = Decimals.count(members, "member");
    String target = targets();
    Optional<Double> holds = holds();
    if (holds.isEmpty()) {
      return fails()
          .map(rate -> who + " did not meet " + target + " even at " + rate(rate) + ".")
          .orElse(
              "No tested rate was shown to meet " + target + " with " + who + " (" + test + ").");
    }
    String atLeast =
        searches.stream().anyMatch(s -> s.end() == End.HIGHEST_ALLOWED || s.end() == End.GENERATOR)
            ? "at least "
            : "";
    String fails = fails().map(rate -> "; " + Amounts.number(rate) + "/s failed").orElse("");
    return who + " sustained " + atLeast + rate(holds.get()) + " with " + target + fails + ".";
  }

  private String rate(double perSec) {
    return Amounts.number(perSec) + " " + RowWords.perSecond(test);
  }

  private String asked(CapacityResult search, double perSec) {
    String who = Decimals.count(members, "member");
    String what = rate(perSec) + " with " + targets() + ".";
    return switch (search.askedVerdict()) {
      case HOLDS -> who + " sustained " + what;
      case FAILS -> who + " did not sustain " + what;
      case UNDECIDED ->
          "There is not enough data to decide whether " + who + " can sustain " + what;
    };
  }

  private String targets() {
    boolean several = searches.get(0).scenario().operations().size() > 1;
    return searches.get(0).targets().stream()
        .map(
            slo ->
                slo.only().filter(one -> several).map(one -> one.label() + " ").orElse("")
                    + slo.figure().label()
                    + slo.text().replaceFirst("^[^<>]*([<>])", " $1 ").replace("ms", " ms"))
        .collect(Collectors.joining(" and "));
  }

  /** What else is to be said, a sentence each. */
  public List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    CapacityResult last = searches.get(searches.size() - 1);
    searches.stream()
        .map(CapacityResult::why)
        .filter(why -> !why.isEmpty())
        .forEach(why -> remarks.add(sentence(why)));
    last.holds().ifPresent(perSec -> remarks.add(held(last, perSec)));
    interval()
        .ifPresent(
            extent ->
                remarks.add(
                    "This is the median of "
                        + searches.size()
                        + " searches, which ranged from "
                        + Amounts.number(extent.get(0))
                        + " to "
                        + Amounts.number(extent.get(1))
                        + "/s."));
    if (standing() == Standing.UNDECIDED && last.asked().isEmpty()) {
      remarks.add(
          "Too few stalls were observed to narrow the range. Some requests are late at any rate, and measuring how often takes a longer search.");
    }
    if (throttled) {
      remarks.add(Mark.THROTTLED.explanation());
    }
    if (!bottleneck.isEmpty()) {
      remarks.add("Bottleneck: " + sentence(bottleneck));
    }
    rise(last).ifPresent(remarks::add);
    last.trials().stream()
        .filter(trial -> trial.recovery().isPresent())
        .max(Comparator.comparing(trial -> trial.recovery().orElse(0.0)))
        .ifPresent(
            trial ->
                remarks.add(
                    String.format(
                        Locale.ROOT,
                        "After the overload at %s/s, latency recovered in %.0f s.",
                        Amounts.number(trial.perSec()),
                        trial.recovery().orElse(0.0))));
    return remarks;
  }

  private static String sentence(String text) {
    return text.endsWith(".") ? text : text + ".";
  }

  private static String held(CapacityResult search, double perSec) {
    double seconds = search.heldSeconds(perSec);
    String time =
        seconds >= 2 * SECONDS_PER_MINUTE
            ? String.format(Locale.ROOT, "%.0f min", seconds / SECONDS_PER_MINUTE)
            : String.format(Locale.ROOT, "%.0f s", seconds);
    List<Double> p99 =
        search.trialsAt(perSec).stream()
            .filter(trial -> !trial.overloaded())
            .flatMap(trial -> trial.p99().stream())
            .sorted()
            .toList();
    String latency =
        p99.isEmpty() ? "" : " with a p99 of at most " + Amounts.time(p99.get(p99.size() - 1));
    return "The test ran at "
        + Amounts.number(perSec)
        + "/s for "
        + time
        + latency
        + (seconds >= CONFIRMED_SECONDS ? "." : ". A reliable result needs at least 3 minutes.");
  }

  /** How latency changes from the rate that holds to the one that fails. */
  private static Optional<String> rise(CapacityResult search) {
    Optional<Double> below = search.holds().flatMap(perSec -> p99(search, perSec));
    Optional<Double> above = search.fails().flatMap(perSec -> p99(search, perSec));
    return below.flatMap(
        from ->
            above
                .filter(to -> to > from)
                .map(
                    to ->
                        "From the passing to the failing rate, p99 rose from "
                            + Amounts.time(from)
                            + " to "
                            + Amounts.time(to)
                            + (to > 3 * from ? " as requests queued up." : ".")));
  }

  private static Optional<Double> p99(CapacityResult search, double perSec) {
    return search.trialsAt(perSec).stream()
        .max(Comparator.comparingDouble(CapacityTrial::seconds))
        .flatMap(CapacityTrial::p99);
  }

  /** The targets that were to be held. */
  public List<Slo> targetsHeld() {
    return searches.get(0).targets();
  }
}
