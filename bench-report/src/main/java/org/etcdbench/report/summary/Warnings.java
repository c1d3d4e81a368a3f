package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.compare.InvocationError;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.util.OtherProcesses;
import org.etcdbench.report.util.Results;

/**
 * The caveats that call for action, if they can have changed the answer. The full report has the
 * others.
 */
record Warnings(List<BenchResult> results, AnswerRows answer) {
  private static final String WATCHER_ADVICE =
      "Find the client that watches from an old revision, and have it list the keys and watch from the current one.";

  /** Members with a shared TLS port serve thousands of requests per second. */
  private static final double LIGHT_PER_SEC = 200;

  /** The most important first. */
  List<String> all() {
    List<String> warnings = new ArrayList<>();
    laggingWatcher().ifPresent(warnings::add);
    errors().ifPresent(warnings::add);
    firstWith(Finding.Code.GENERATOR_OVERHEAD, row -> true).ifPresent(warnings::add);
    firstWith(Finding.Code.GENERATOR_COMPILING, answer.timed()).ifPresent(warnings::add);
    OtherProcesses.warning(results, answer.all()).ifPresent(warnings::add);
    InvocationError.stealWarning(results).ifPresent(warnings::add);
    sentence(Finding.Code.SHARED_TLS_PORT).filter(any -> portMatters()).ifPresent(warnings::add);
    Stream.of(
            Finding.Code.PASSING_BACKLOG,
            Finding.Code.NOT_COMPACTED,
            Finding.Code.MEMBERS_LEFT_OUT,
            Finding.Code.TLS_FALLBACK,
            Finding.Code.DB_SIZE_DIFFERS,
            Finding.Code.COMPACTION_BUG)
        .forEach(code -> sentence(code).ifPresent(warnings::add));
    return warnings;
  }

  private Optional<String> sentence(Finding.Code code) {
    return sentence(code, Results.rows(results));
  }

  private static Optional<String> sentence(Finding.Code code, Stream<ScenarioResult> rows) {
    return rows.flatMap(Results::findings)
        .filter(finding -> finding.code() == code)
        .findFirst()
        .map(finding -> RowWords.sentence(finding.message()));
  }

  /** The advice on a lagging watcher, which is first named unless the bottleneck does that. */
  private Optional<String> laggingWatcher() {
    // a test's own watchers explain the lag, so there is no client to find
    List<ScenarioResult> unwatched =
        Results.rows(results).filter(row -> row.scenario().watchers() == 0).toList();
    if (hasCause(Cause.Kind.LAGGING_WATCHER, unwatched.stream())) {
      return Optional.of(WATCHER_ADVICE);
    }
    return sentence(Finding.Code.LAGGING_WATCHER, unwatched.stream())
        .map(text -> text + " " + WATCHER_ADVICE);
  }

  /** A complete result shows errors in its status, and a lost host already explains them. */
  private Optional<String> errors() {
    boolean unexplained =
        results.stream()
            .anyMatch(
                result ->
                    result.status() != BenchResult.Status.COMPLETE
                        && new EarlyStop(result).lostHosts().isEmpty());
    return Optional.of(String.join(" ", RequestErrors.of(results).sentences()))
        .filter(text -> unexplained && !text.isEmpty());
  }

  /** Another TLS port adds no throughput under a light load, or while the leader's link is full. */
  private boolean portMatters() {
    return !hasCause(Cause.Kind.LEADER_LINK, Results.rows(results))
        && !Results.rows(results).allMatch(Warnings::isLight);
  }

  /** Lists are heavy at any rate. */
  private static boolean isLight(ScenarioResult row) {
    Scenario test = row.scenario();
    return test.load() instanceof OpenLoad open
        && test.phases().isEmpty()
        && open.warmupPerSec() <= LIGHT_PER_SEC
        && test.listed().isEmpty()
        && test.data().existingKeys().isEmpty()
        && !Results.has(row.verdict().findings(), Finding.Code.OVERLOADED);
  }

  private static boolean hasCause(Cause.Kind kind, Stream<ScenarioResult> rows) {
    return rows.flatMap(row -> row.foundCause().stream())
        .anyMatch(cause -> cause.kind() == kind || cause.also().contains(kind));
  }

  /** The first affected test stands for all of them. */
  private Optional<String> firstWith(Finding.Code code, Predicate<ScenarioResult> among) {
    if (results.stream().noneMatch(result -> Results.verdictHas(result, code))) {
      return Optional.empty();
    }
    List<ScenarioResult> tests =
        Results.rows(results).filter(row -> !row.scenario().partOfAnother()).toList();
    RowWords words = RowWords.of(tests, Set.of());
    List<String> affected = new ArrayList<>();
    for (ScenarioResult row : tests.stream().filter(among).toList()) {
      String name = tests.size() == 1 ? "" : words.of(row) + ": ";
      row.verdict().findings().stream()
          .filter(finding -> finding.code() == code)
          .forEach(finding -> affected.add(RowWords.sentence(name + finding.message())));
    }
    String others =
        affected.size() > 1 ? " The same applies to " + (affected.size() - 1) + " more." : "";
    return affected.stream().findFirst().map(first -> first + others);
  }
}
