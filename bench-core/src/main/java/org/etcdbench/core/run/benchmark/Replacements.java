package org.etcdbench.core.run.benchmark;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.verdict.Judge;

/**
 * Decides which runs are measured again, and holds them until their replacements exist. It looks
 * only at evidence about the load generator, because selecting by score would bias the result.
 */
public final class Replacements {

  private static final Set<Code> SPOILING = Set.of(Code.GENERATOR_LIMITED, Code.LITTLES_LAW);

  private final ToIntFunction<Scenario> allowed;
  private final BiFunction<Scenario, RunResult, List<Finding>> judge;
  private final Map<Scenario, Integer> used = new HashMap<>();
  private final Map<Scenario, List<ReplacedRun>> held = new HashMap<>();

  /**
   * Starts with nothing replaced.
   *
   * @param allowed how many runs of a test may be replaced
   * @param judge returns the findings of a single run
   */
  public Replacements(
      ToIntFunction<Scenario> allowed, BiFunction<Scenario, RunResult, List<Finding>> judge) {
    this.allowed = allowed;
    this.judge = judge;
  }

  public static Replacements of(Plan plan, ToIntFunction<Scenario> allowed) {
    Judge judge = new Judge(plan.maxErrorPct(), false);
    return new Replacements(
        allowed, (test, run) -> findings(judge.judgeWithoutCause(test, List.of(run)).verdict()));
  }

  /** A run whose mean is withheld is valid, but it can distort the mean of the whole test. */
  private static List<Finding> findings(Verdict verdict) {
    return verdict.withholds(Slo.Figure.MEAN)
        ? List.of(
            new Finding(
                Code.GENERATOR_LIMITED, "delays of the load generator distorted the mean latency"))
        : verdict.findings();
  }

  /** How much of a test's limit these results used. Resuming after a lost host uses none. */
  public static int usedIn(List<BenchResult> results, Scenario test) {
    return (int)
        results.stream()
            .flatMap(result -> result.scenarios().stream())
            .filter(row -> row.scenario().id().equals(test.id()))
            .flatMap(row -> row.runs().stream())
            .flatMap(run -> run.replacedRuns().stream())
            .filter(replaced -> replaced.run().lostHosts().isEmpty())
            .count();
  }

  /** Runs on one CPU are never replaced: the generator does not affect CPU time per request. */
  boolean availableFor(RunOrder.Turn turn) {
    return !turn.oneCpu()
        && turn.entries().stream()
            .map(RunOrder.Entry::scenario)
            .allMatch(test -> used.getOrDefault(test, 0) < allowed.applyAsInt(test));
  }

  /**
   * Why each attempt of a turn must be replaced; empty to keep them. Simultaneous runs are replaced
   * together, so that they stay paired. Any finding about a cluster keeps all of them.
   */
  Map<RunTask, Finding> reasons(List<RunTask> tasks) {
    if (tasks.stream().anyMatch(RunTask::endedEarly)) {
      return Map.of();
    }
    Map<RunTask, Finding> reasons = new LinkedHashMap<>();
    for (RunTask task : tasks) {
      List<Finding> invalid =
          judge.apply(task.entry().scenario(), task.measured().orElseThrow().run()).stream()
              .filter(Finding::invalidates)
              .toList();
      if (!invalid.stream().map(Finding::code).allMatch(SPOILING::contains)) {
        return Map.of();
      }
      invalid.stream().findFirst().ifPresent(reason -> reasons.put(task, reason));
    }
    reasons.values().stream()
        .findFirst()
        .map(first -> new Finding(first.code(), "it is paired with a spoiled run"))
        .ifPresent(paired -> tasks.forEach(task -> reasons.putIfAbsent(task, paired)));
    return reasons;
  }

  /** Holds a spoiled run, and counts it against the limit. */
  public void replace(Scenario test, ReplacedRun spoiled) {
    used.merge(test, 1, Integer::sum);
    held(test).add(spoiled);
  }

  /** Stops holding a run. Returns whether it was still waiting for its replacement. */
  public boolean withdraw(Scenario test, RunResult run) {
    return held(test).removeIf(spoiled -> spoiled.run().startedAt().equals(run.startedAt()));
  }

  public static String lostHosts(RunResult run) {
    return "the SSH connection to " + String.join(", ", run.lostHosts()) + " was lost";
  }

  /** Moves the runs that are held for a test into their replacement. */
  public MeasuredRun attachTo(Scenario test, MeasuredRun replacement) {
    RunResult run = replacement.run().replacing(held(test));
    held.remove(test);
    return new MeasuredRun(run, replacement.parts());
  }

  private List<ReplacedRun> held(Scenario test) {
    return held.computeIfAbsent(test, key -> new ArrayList<>());
  }
}
