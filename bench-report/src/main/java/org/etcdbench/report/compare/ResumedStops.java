package org.etcdbench.report.compare;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResumedStop;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;

/** Records the protective stop of a result that is resumed, and finds such stops later. */
public final class ResumedStops {
  /** The name of the stops in every format for scripts. */
  public static final String FIELD = "resumed_stops";

  private record TestRun(ScenarioResult test, RunResult run) {}

  private ResumedStops() {}

  /**
   * The stop that ended a result; empty if something else did, or if the result inherited it.
   *
   * @param keptRuns the repetitions that resuming keeps
   */
  public static Optional<ResumedStop> latest(BenchResult stored, int keptRuns) {
    return stored.scenarios().stream()
        .filter(row -> !row.scenario().partOfAnother())
        .flatMap(row -> row.runs().stream().map(run -> new TestRun(row, run)))
        .max(Comparator.comparingInt(one -> one.run().position()))
        .filter(last -> stored.profile().stops().stream().noneMatch(stop -> kept(stop, last)))
        .flatMap(
            last ->
                CompletedRuns.reasonToStop(stored, last.run())
                    .map(
                        reason ->
                            new ResumedStop(
                                stored.id(),
                                last.test().scenario(),
                                last.run().run(),
                                reason,
                                keptRuns,
                                rowsAfter(stored, keptRuns))));
  }

  private static boolean kept(ResumedStop stop, TestRun one) {
    return !stop.omitted() && stop.concerns(one.test()) && stop.run() == one.run().run();
  }

  private static List<ScenarioResult> rowsAfter(BenchResult stored, int keptRuns) {
    return stored.scenarios().stream()
        .map(
            row ->
                ScenarioResult.judged(
                    row.scenario(),
                    row.runs().stream().filter(run -> run.run() > keptRuns).toList(),
                    row.verdict()))
        .toList();
  }

  /** How often a row's test was stopped and then resumed. */
  public static long count(BenchResult result, ScenarioResult row) {
    return result.profile().stops().stream().filter(stop -> stop.concerns(row)).count();
  }

  /** Why a result can neither be gated nor be a baseline, as the predicate of a sentence. */
  public static Optional<String> objection(BenchResult.ProfileSource profile) {
    return profile.stops().isEmpty()
        ? Optional.empty()
        : Optional.of("was resumed after a stop to protect other clients");
  }
}
