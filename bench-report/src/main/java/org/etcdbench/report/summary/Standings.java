package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.summary.Standing.Badge;
import org.etcdbench.report.util.Results;

/** Determines the {@link Standing} of results. */
public final class Standings {
  /** Steal time arrives in pauses, so a few points of it already make requests late. */
  public static final double NOTABLE_STEAL_POINTS = 5;

  private static final int MAX_REASONS = 2;

  private Standings() {}

  /**
   * The runs behind a headline.
   *
   * @param fewest their number, which may exceed that of other tests; empty unless sizes are
   *     compared
   * @param separateRuns whether it has figures, and all come from valid extra runs on one CPU
   */
  record HeadlineRuns(OptionalInt fewest, boolean separateRuns) {}

  /** Determines the standing. */
  static Standing of(List<BenchResult> results, List<TestRow> tests, HeadlineRuns headline) {
    Optional<String> impossible = ImpossibleRows.leftOut(results, tests);
    Standing ofRuns = ofAll(results, tests, headline, impossible.isPresent());
    Standing standing =
        withResumedStops(impossible.map(ofRuns::withSentence).orElse(ofRuns), results);
    boolean beforeAndAfter =
        results.size() > 1
            && results.stream().allMatch(result -> result.environment().existingCluster());
    return beforeAndAfter && standing.badge() != Badge.RESULT
        ? repeatingOnlyLatest(standing, results)
        : standing;
  }

  /** More runs do not make up for a stop, so a finished result needs a new measurement. */
  private static Standing withResumedStops(Standing standing, List<BenchResult> results) {
    List<BenchResult> resumed =
        results.stream().filter(result -> !result.profile().stops().isEmpty()).toList();
    String stops = sentences(results, result -> new EarlyStop(result).resumedStops());
    if (stops.isEmpty()) {
      return standing;
    }
    Optional<ResultCommand> fresh = common(resumed, NextRun::repeat);
    if (standing.badge() == Badge.RESULT) {
      return Standing.of(Badge.PRELIMINARY, stops, fresh);
    }
    return Standing.of(
        standing.badge(),
        standing.reason() + " " + stops,
        Optional.ofNullable(standing.suggestion())
            .flatMap(command -> command.has("--resume") ? fresh : Optional.of(command)));
  }

  /**
   * A command measures an existing cluster as it is now, so it cannot improve an earlier result.
   */
  private static Standing repeatingOnlyLatest(Standing standing, List<BenchResult> results) {
    List<BenchResult> earlier = new ArrayList<>(results);
    earlier.sort(Comparator.comparing(BenchResult::startedAt));
    BenchResult latest = earlier.remove(earlier.size() - 1);
    if (!earlier.stream().allMatch(Standings::isReliable)) {
      return Standing.of(
          standing.badge(),
          standing.reason()
              + " The earlier result cannot be repeated once its cluster has changed.");
    }
    return Standing.of(
        standing.badge(),
        standing.reason(),
        Optional.ofNullable(Summary.of(latest).standing().suggestion()));
  }

  private static boolean isReliable(BenchResult result) {
    return result.status() == BenchResult.Status.COMPLETE
        && result.valid()
        && result.profile().stops().isEmpty()
        && result.scenarios().stream().allMatch(row -> row.runCount() >= ReliableResult.MIN_RUNS);
  }

  private static Standing ofAll(
      List<BenchResult> results,
      List<TestRow> tests,
      HeadlineRuns headline,
      boolean invalidLeftOut) {
    BenchResult last = results.get(results.size() - 1);
    List<Figures> measured =
        tests.stream()
            .flatMap(test -> test.figures().stream())
            .filter(figures -> figures.runs() > 0)
            .toList();
    BenchResult partial =
        results.stream()
            .filter(result -> result.status() != BenchResult.Status.COMPLETE)
            .filter(
                result ->
                    result.status() != BenchResult.Status.FAILED
                        || new EarlyStop(result).omission().isEmpty())
            .findFirst()
            .orElse(null);
    if (partial != null) {
      return Standing.of(
          Badge.PARTIAL,
          (results.size() > 1 ? partial.id() + ": " : "") + partial(partial),
          NextRun.resumeOrRepeat(partial));
    }
    if (measured.isEmpty()) {
      return nothingMeasured(results);
    }
    if (!invalidLeftOut && tests.stream().anyMatch(test -> !bad(test).isEmpty())) {
      return invalidStanding(results, tests, headline.separateRuns());
    }
    if (!omissions(results).isEmpty()) {
      return Standing.of(Badge.PRELIMINARY, omissions(results), repeatingStopped(results));
    }
    if (results.size() == 1 && GentleRun.skipsTargets(last)) {
      return Standing.of(
          Badge.PRELIMINARY,
          "The load was reduced to protect the cluster, so the profile's targets were not checked. To run its own load, add --saturate.",
          NextRun.saturated(last));
    }
    int fewest = measured.stream().mapToInt(Figures::runs).min().orElse(0);
    if (fewest < ReliableResult.MIN_RUNS
        && headline.fewest().orElse(0) >= ReliableResult.MIN_RUNS) {
      return Standing.of(
          Badge.RESULT,
          headline.fewest().getAsInt() + " runs for the headline, " + fewest + " for other tests.");
    }
    String workers =
        NextRun.hadWorkers(last)
            ? " Use --runs " + ReliableResult.MIN_RUNS + " on every worker."
            : "";
    String runs = runs(measured, fewest);
    return fewest < ReliableResult.MIN_RUNS
        ? Standing.of(
            Badge.PRELIMINARY,
            runs + "; a reliable result needs at least " + ReliableResult.MIN_RUNS + "." + workers,
            common(results, NextRun::forReliableResult))
        : Standing.of(Badge.RESULT, runs + ".");
  }

  /** Sentences on the stopped runs that the figures leave out; may be empty. */
  private static String omissions(List<BenchResult> results) {
    return sentences(results, result -> new EarlyStop(result).omission());
  }

  /** Joins what is said about each result, and names it if there are several. */
  private static String sentences(
      List<BenchResult> results, Function<BenchResult, Optional<String>> about) {
    return results.stream()
        .flatMap(
            result ->
                about
                    .apply(result)
                    .map(
                        text ->
                            results.size() > 1
                                ? "In " + result.id() + ", " + RowWords.uncapitalized(text)
                                : text)
                    .stream())
        .collect(Collectors.joining(" "));
  }

  private static Optional<ResultCommand> repeatingStopped(List<BenchResult> results) {
    return common(
        results.stream().filter(result -> CompletedRuns.stoppedRun(result).isPresent()).toList(),
        NextRun::resumeOrRepeat);
  }

  /** Suggests more runs for a result that has the usual number, but still no answer. */
  static Standing withMoreRuns(Standing standing, BenchResult result, int runs) {
    if (standing.badge() != Badge.RESULT || runs >= RunGoal.MAX_RUNS) {
      return standing;
    }
    // four times the runs halve an interval
    return Standing.of(
        standing.badge(),
        standing.reason(),
        NextRun.withRuns(result, Math.min(RunGoal.MAX_RUNS, 4 * runs)));
  }

  /** A generator whose virtual machine is paused sends late, however light its load is. */
  private static Optional<String> steal(List<BenchResult> results) {
    return Results.rows(results)
        .filter(row -> Results.has(row.verdict().findings(), Finding.Code.GENERATOR_LIMITED))
        .flatMap(row -> row.runs().stream())
        .flatMap(run -> run.observations().flatMap(Observations::machineUse).stream())
        .map(MachineUse::stolenPct)
        .max(Double::compare)
        .filter(pct -> pct >= NOTABLE_STEAL_POINTS)
        .map(
            pct ->
                "The generator's machine had up to "
                    + Math.round(pct)
                    + "% steal time, so other virtual machines may be the cause.");
  }

  private static Optional<String> overhead(List<BenchResult> results) {
    return Results.rows(results)
        .flatMap(Results::findings)
        .filter(finding -> finding.code() == Finding.Code.GENERATOR_DOMINATES)
        .findFirst()
        .map(finding -> RowWords.sentence(finding.message()));
  }

  private static Optional<String> blocked(List<BenchResult> results) {
    return Results.rows(results)
        .filter(row -> Results.has(row.verdict().findings(), Finding.Code.CODE_BLOCKED))
        .findFirst()
        .map(row -> "Use measureBlocking for " + row.scenario().name() + ".");
  }

  /** Empty unless one command repeats all of the results. */
  private static Optional<ResultCommand> common(
      List<BenchResult> results, Function<BenchResult, Optional<ResultCommand>> command) {
    List<Optional<ResultCommand>> distinct = results.stream().map(command).distinct().toList();
    return distinct.size() == 1 ? distinct.get(0) : Optional.empty();
  }

  private static Standing invalidStanding(
      List<BenchResult> results, List<TestRow> tests, boolean validEstimate) {
    BenchResult last = results.get(results.size() - 1);
    RequestErrors errors = RequestErrors.of(results);
    boolean kubernetes = results.stream().anyMatch(KubernetesAnswer::overloaded);
    boolean overloaded =
        tests.stream().flatMap(test -> bad(test).stream()).allMatch(Figures::onlyOverloaded);
    // the same command would do the same work again
    Optional<String> overhead = overhead(results);
    Optional<SaturatedGenerator> saturated =
        overhead.isEmpty() ? SaturatedGenerator.in(results) : Optional.empty();
    List<String> sentences = new ArrayList<>();
    FailedCalls.assertion(results).ifPresent(sentences::add);
    sentences.addAll(errors.sentences());
    sentences.add(invalid(tests));
    if (validEstimate) {
      sentences.add("The estimate comes from other runs, and is not affected.");
    }
    if (overloaded && !kubernetes) {
      sentences.add(new RateAdvice(last).text());
    }
    blocked(results).ifPresent(sentences::add);
    FailedCalls.notAwaited(results).ifPresent(sentences::add);
    overhead.ifPresent(sentences::add);
    String omissions = omissions(results);
    if (omissions.isEmpty()) {
      new EarlyStop(last).limitAdvice().ifPresent(sentences::add);
    } else {
      sentences.add(omissions);
    }
    steal(results).ifPresent(sentences::add);
    saturated.map(SaturatedGenerator::advice).ifPresent(sentences::add);
    String reason = String.join(" ", sentences);
    if (saturated.isPresent()) {
      return Standing.of(Badge.INVALID, reason, saturated.get().command());
    }
    boolean repeatingMayHelp =
        !errors.haveRemedy()
            && !kubernetes
            && (!overloaded || new RateAdvice(last).blamesCompaction())
            && overhead.isEmpty();
    return Standing.of(
        Badge.INVALID,
        reason,
        repeatingMayHelp ? common(results, NextRun::resumeOrRepeat) : Optional.empty());
  }

  private static Standing nothingMeasured(List<BenchResult> results) {
    Optional<Finding> cause =
        Results.rows(results)
            .flatMap(
                row ->
                    Stream.concat(
                        row.runs().stream().flatMap(run -> run.findings().stream()),
                        row.verdict().findings().stream()))
            .filter(Finding::invalidates)
            .findFirst();
    if (cause.filter(finding -> finding.code() == Finding.Code.OVERLOADED).isPresent()) {
      // the same command would overload the cluster again
      return Standing.of(
          Badge.INVALID,
          "Nothing was measured, because the cluster was overloaded ("
              + cause.get().message()
              + "). "
              + new RateAdvice(results.get(0)).text());
    }
    return Standing.of(
        Badge.INVALID,
        "Nothing was measured"
            + cause.map(finding -> " (" + finding.message() + ")").orElse("")
            + ".",
        common(results, NextRun::resumeOrRepeat));
  }

  private static String runs(List<Figures> measured, int fewest) {
    int most = measured.stream().mapToInt(Figures::runs).max().orElse(0);
    return (fewest == most
            ? Units.count(fewest, "run")
            : fewest + " to " + Units.count(most, "run"))
        + " per test";
  }

  private static String partial(BenchResult result) {
    int runs =
        result.scenarios().stream()
            .filter(row -> !row.scenario().partOfAnother())
            .flatMap(row -> Stream.concat(Stream.of(row), Stream.ofNullable(row.onOneCpu())))
            .mapToInt(ScenarioResult::runCount)
            .sum();
    String after =
        runs == 0 ? " before anything was measured" : " after " + Units.count(runs, "run");
    return switch (result.status()) {
      case INTERRUPTED ->
          "Stopped by the user" + duringRun(result).filter(during -> runs > 0).orElse(after) + ".";
      case FAILED -> new EarlyStop(result).describe(after);
      case PARTIAL, COMPLETE ->
          "Not finished: " + (runs == 0 ? "no runs" : Units.count(runs, "run")) + " so far.";
    };
  }

  /** Names the interrupted run, which has figures but is repeated on resume. */
  private static Optional<String> duringRun(BenchResult result) {
    return Results.runs(result)
        .filter(run -> Results.has(run.findings(), Finding.Code.INTERRUPTED))
        .findFirst()
        .map(run -> " during run " + run.run());
  }

  /** The invalid figures of a test. An overload is expected if another rate is valid. */
  private static List<Figures> bad(TestRow test) {
    boolean answered = test.open() && test.figures().stream().anyMatch(Figures::usable);
    return test.figures().stream()
        .filter(figures -> !figures.usable())
        .filter(figures -> !(answered && figures.onlyOverloaded()))
        .toList();
  }

  private static String invalid(List<TestRow> tests) {
    List<Figures> bad =
        tests.stream()
            .flatMap(test -> test.figures().stream())
            .filter(figures -> !figures.usable())
            .toList();
    long all = tests.stream().mapToLong(test -> test.figures().size()).sum();
    List<String> reasons = bad.stream().flatMap(Figures::problems).distinct().toList();
    String why =
        reasons.stream().limit(MAX_REASONS).collect(Collectors.joining("; "))
            + (reasons.size() > MAX_REASONS ? "; and more" : "");
    return bad.size()
        + " of "
        + Units.count(all, "measurement")
        + (bad.size() == 1 ? " is invalid: " : " are invalid: ")
        + why
        + ".";
  }
}
