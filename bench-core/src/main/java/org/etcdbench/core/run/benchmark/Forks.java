package org.etcdbench.core.run.benchmark;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.scenario.MeasuredRows;

/**
 * Merges repetitions that ran in separate processes. Forking averages out differences in JIT
 * compilation.
 */
public final class Forks {
  private final Plan plan;
  private final String id;
  private final Instant startedAt;
  private final List<BenchResult> repetitions = new ArrayList<>();

  /**
   * Creates an empty collection of repetitions.
   *
   * @param id the ID of the merged result
   */
  public Forks(Plan plan, String id, Instant startedAt) {
    this.plan = plan;
    this.id = id;
    this.startedAt = startedAt;
  }

  /**
   * The benchmark of one process.
   *
   * @param repetition its number, from 1
   * @param earlier what the processes before it measured; all share one limit of replaced runs
   */
  public static Benchmark benchmark(
      Plan plan, Session session, int repetition, List<BenchResult> earlier) {
    return new Benchmark(
        plan,
        session,
        repetition,
        Replacements.of(plan, test -> plan.maxReplacements() - Replacements.usedIn(earlier, test)));
  }

  /** Adds what a process has measured. */
  public void add(BenchResult repetition) {
    repetitions.add(repetition);
  }

  /** Returns the merged result so far; empty if nothing was measured. */
  public Optional<BenchResult> result(Status status, Instant endedAt) {
    if (repetitions.isEmpty()) {
      return Optional.empty();
    }
    Environment environment = repetitions.get(repetitions.size() - 1).environment();
    return Optional.of(
        new BenchResult(
            BenchResult.SCHEMA_VERSION,
            id,
            status,
            startedAt,
            endedAt,
            plan.source(),
            environment,
            merged(plan, environment, repetitions).judged(),
            null,
            null));
  }

  /** The rows of results that were measured one after the other. */
  static MeasuredRows merged(Plan plan, Environment environment, List<BenchResult> repetitions) {
    MeasuredRows rows = MeasuredRows.of(plan, environment.sharesOfMembers(), plan.scenarios());
    int position = 0;
    int clusters = 0;
    for (BenchResult repetition : repetitions) {
      for (ScenarioResult row : repetition.scenarios()) {
        for (RunResult run : row.runs()) {
          rows.add(row.scenario(), placed(run, position, clusters));
        }
        ScenarioResult extra = row.onOneCpu();
        if (extra != null) {
          for (RunResult run : extra.runs()) {
            rows.addOnOneCpu(extra.scenario(), placed(run, position, clusters));
          }
        }
      }
      position += runs(repetition).stream().mapToInt(RunResult::position).max().orElse(0);
      clusters +=
          runs(repetition).stream()
              .flatMap(run -> run.sharing().stream())
              .mapToInt(SharedCluster::cluster)
              .max()
              .orElse(0);
    }
    return rows;
  }

  private static List<RunResult> runs(BenchResult repetition) {
    return repetition.scenarios().stream()
        .filter(row -> !row.scenario().partOfAnother())
        .flatMap(row -> Stream.concat(Stream.of(row), Stream.ofNullable(row.onOneCpu())))
        .flatMap(row -> row.runs().stream())
        .toList();
  }

  /** Each process counts its runs and clusters from 1. */
  private static RunResult placed(RunResult run, int runsBefore, int clustersBefore) {
    List<ReplacedRun> replaced =
        run.replacedRuns().stream()
            // the runs that resuming dropped are attached anew, because they may move
            .filter(spoiled -> spoiled.evidence().isEmpty())
            .map(spoiled -> placed(spoiled, runsBefore, clustersBefore))
            .toList();
    RunResult moved = run.withPosition(run.position() + runsBefore).replacing(replaced);
    return run.sharing()
        .map(of -> moved.on(new SharedCluster(of.cluster() + clustersBefore, of.place())))
        .orElse(moved);
  }

  /** A run that lost a host keeps its place in the result that was resumed. */
  private static ReplacedRun placed(ReplacedRun spoiled, int runsBefore, int clustersBefore) {
    return spoiled.run().lostHosts().isEmpty()
        ? new ReplacedRun(spoiled.reason(), placed(spoiled.run(), runsBefore, clustersBefore), null)
        : spoiled;
  }
}
