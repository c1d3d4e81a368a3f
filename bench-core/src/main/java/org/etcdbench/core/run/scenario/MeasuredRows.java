package org.etcdbench.core.run.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.DroppedRun;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.verdict.Judge;

/** Collects runs by row. Caches verdicts, because a result is built after every run. */
public final class MeasuredRows {
  /** Faults of etcd or of custom code. A test inherits them from its extra runs on one CPU. */
  private static final Set<Finding.Code> FAULTS_UNDER_ANY_LOAD =
      EnumSet.of(
          Finding.Code.DATA_DIFFERS,
          Finding.Code.PROMISE_BROKEN,
          Finding.Code.ASSERTION_FAILED,
          Finding.Code.CODE_THREW);

  private final Judge judge;
  private final Map<Scenario, List<RunResult>> runs = new LinkedHashMap<>();
  private final Map<Scenario, List<ScenarioResult>> judged = new HashMap<>();

  private final Map<String, ScenarioResult> onOneCpuById = new HashMap<>();

  /** Creates empty rows, in the order of the given scenarios. */
  public MeasuredRows(Judge judge, List<Scenario> scenarios) {
    this.judge = judge;
    for (Scenario scenario : scenarios) {
      runs.put(scenario, new ArrayList<>());
      scenario.parts().forEach(part -> runs.put(part, new ArrayList<>()));
    }
  }

  /** Creates empty rows for these tests, judged by the rules of a plan. */
  public static MeasuredRows of(Plan plan, Optional<MemberCpus> cpus, List<Scenario> scenarios) {
    boolean equalMembers = cpus.flatMap(MemberCpus::equalShare).isPresent();
    return new MeasuredRows(
        new Judge(plan.maxErrorPct(), equalMembers, plan.generatorWarmup().isZero()), scenarios);
  }

  private List<RunResult> changing(Scenario scenario) {
    judged.remove(scenario);
    return runs.computeIfAbsent(scenario, row -> new ArrayList<>());
  }

  public int count(Scenario scenario) {
    return runs.getOrDefault(scenario, List.of()).size();
  }

  /** Adds a run to the scenario's row and to the rows of its parts. */
  public void add(Scenario scenario, MeasuredRun measured) {
    add(scenario, measured.run());
    List<Scenario> parts = scenario.parts();
    for (int i = 0; i < measured.parts().size(); i++) {
      add(parts.get(i), measured.parts().get(i));
    }
  }

  /** Adds a run to this row only. */
  public void add(Scenario scenario, RunResult run) {
    changing(scenario).add(run);
  }

  /** Adds an extra run on one CPU to the row that has the same ID. */
  public void addOnOneCpu(Scenario shortened, RunResult run) {
    List<RunResult> all = new ArrayList<>();
    Optional.ofNullable(onOneCpuById.get(shortened.id())).ifPresent(row -> all.addAll(row.runs()));
    all.add(run);
    // the bottleneck is the CPU by design, and waiting for it would look like a slow disk
    onOneCpuById.put(shortened.id(), judge.judgeWithoutCause(shortened, all));
  }

  public void replaceLast(Scenario scenario, MeasuredRun measured) {
    replaceLast(changing(scenario), measured.run());
    List<Scenario> parts = scenario.parts();
    for (int i = 0; i < measured.parts().size(); i++) {
      replaceLast(changing(parts.get(i)), measured.parts().get(i));
    }
  }

  private static void replaceLast(List<RunResult> row, RunResult run) {
    row.set(row.size() - 1, run);
  }

  /** Adds a finding to all runs that it concerns. */
  public void note(Finding finding, Predicate<RunResult> concerned) {
    runs.forEach(
        (scenario, row) -> {
          if (row.stream().anyMatch(concerned)) {
            judged.remove(scenario);
            row.replaceAll(run -> concerned.test(run) ? run.with(finding) : run);
          }
        });
  }

  /**
   * Stores a run that resuming dropped with its replacement, or else with the last run of its row.
   * Returns false if that row has no run yet.
   */
  public boolean attach(DroppedRun dropped) {
    Scenario test = dropped.test();
    if (!dropped.onOneCpu()) {
      judged.clear();
      return attach(dropped.replaced(), changing(test));
    }
    List<RunResult> extra = new ArrayList<>();
    Optional.ofNullable(onOneCpuById.get(test.id())).ifPresent(row -> extra.addAll(row.runs()));
    boolean attached = attach(dropped.replaced(), extra);
    if (attached) {
      onOneCpuById.put(test.id(), judge.judgeWithoutCause(test, extra));
    }
    return attached;
  }

  private static boolean attach(ReplacedRun dropped, List<RunResult> row) {
    if (row.isEmpty()) {
      return false;
    }
    int index =
        IntStream.range(0, row.size())
            .filter(i -> row.get(i).run() == dropped.run().run())
            .findFirst()
            .orElse(row.size() - 1);
    RunResult run = row.get(index);
    row.set(
        index,
        run.replacing(
            Stream.concat(run.replacedRuns().stream(), Stream.of(dropped))
                .sorted(Comparator.comparing(one -> one.run().startedAt()))
                .toList()));
    return true;
  }

  /** Returns a copy, to which runs can be added without changing these rows. */
  public MeasuredRows copy() {
    MeasuredRows copy = new MeasuredRows(judge, List.of());
    runs.forEach((scenario, row) -> copy.runs.put(scenario, new ArrayList<>(row)));
    copy.judged.putAll(judged);
    copy.onOneCpuById.putAll(onOneCpuById);
    return copy;
  }

  /** Returns the non-empty rows with their verdicts. */
  public List<ScenarioResult> judged() {
    List<ScenarioResult> rows = new ArrayList<>();
    runs.forEach(
        (scenario, row) -> {
          if (!row.isEmpty() && !scenario.partOfAnother()) {
            rows.addAll(judged.computeIfAbsent(scenario, key -> withParts(judge.judge(key, row))));
          }
        });
    return rows.stream().map(this::withOneCpu).toList();
  }

  /** The rows that have extra runs on one CPU, without any measured runs. */
  public List<ScenarioResult> onlyOnOneCpu() {
    return runs.keySet().stream()
        .map(test -> withOneCpu(ScenarioResult.withoutRuns(test)))
        .filter(row -> row.onOneCpu() != null)
        .toList();
  }

  private ScenarioResult withOneCpu(ScenarioResult row) {
    ScenarioResult extra = onOneCpuById.get(row.scenario().id());
    if (extra == null || row.scenario().partOfAnother()) {
      return row;
    }
    List<Finding> findings =
        Stream.concat(
                row.verdict().findings().stream(),
                extra.verdict().findings().stream()
                    .filter(finding -> FAULTS_UNDER_ANY_LOAD.contains(finding.code())))
            .distinct()
            .toList();
    return new ScenarioResult(
        row.scenario(),
        row.runs(),
        new Verdict(findings, row.verdict().withheld()),
        row.cause(),
        null,
        extra);
  }

  private List<ScenarioResult> withParts(ScenarioResult whole) {
    return Stream.concat(
            Stream.of(whole),
            whole.scenario().parts().stream()
                .map(part -> judge.judgePart(part, runs.getOrDefault(part, List.of()), whole)))
        .toList();
  }
}
