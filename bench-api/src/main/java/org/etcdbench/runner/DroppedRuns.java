package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DroppedRun;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.run.benchmark.Replacements;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.verdict.Judge;
import org.etcdbench.core.verdict.RunEnding;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.summary.PausedRun;
import org.etcdbench.report.util.Results;

/**
 * Decides what still counts of the runs that resuming measures again.
 *
 * @param keptRuns the repetitions that resuming keeps
 */
record DroppedRuns(BenchResult stored, int keptRuns) {
  /** Errors are counted and judged again over all runs, so no limit applies here. */
  private static final Judge JUDGE = new Judge(Units.PERCENT, false);

  private static final Finding UNFINISHED =
      new Finding(Code.INTERRUPTED, "its repetition was not finished");

  /** Every other finding that invalidates a run is about the cluster or the code under test. */
  private static final Set<Code> OF_GENERATOR =
      EnumSet.of(Code.GENERATOR_LIMITED, Code.GENERATOR_DOMINATES, Code.LITTLES_LAW);

  /** Other notes describe the setup, or figures that the result no longer has. */
  private static final Set<Code> NOTES_ON_CLUSTER =
      EnumSet.of(
          Code.SILENT_ASIDE,
          Code.SLOW_APPLY,
          Code.MEMBER_STALLED,
          Code.LEFT_BEHIND,
          Code.AFTERMATH,
          Code.API_SERVER_FAILED,
          Code.LAGGING_WATCHER,
          Code.CODE_THREW);

  /** Those that earlier resumptions dropped, and those that this one drops. */
  List<DroppedRun> all() {
    List<DroppedRun> all = new ArrayList<>(stored.profile().dropped());
    for (ScenarioResult row : stored.scenarios()) {
      all.addAll(of(row, PausedRun.testOf(stored, row), false));
      Optional.ofNullable(row.onOneCpu()).ifPresent(extra -> all.addAll(of(extra, extra, true)));
    }
    return all;
  }

  private List<DroppedRun> of(ScenarioResult row, ScenarioResult test, boolean onOneCpu) {
    Stream<ReplacedRun> earlier =
        row.runs().stream()
            .flatMap(run -> run.replacedRuns().stream())
            .filter(replaced -> replaced.evidence().isPresent());
    Stream<ReplacedRun> now =
        row.runs().stream()
            .filter(run -> run.run() > keptRuns)
            .map(run -> dropped(row, test, withoutEarlier(run)));
    return Stream.concat(earlier, now)
        .map(replaced -> new DroppedRun(row.scenario(), onOneCpu, replaced))
        .toList();
  }

  private static RunResult withoutEarlier(RunResult run) {
    return run.replacing(
        run.replacedRuns().stream().filter(replaced -> replaced.evidence().isEmpty()).toList());
  }

  /** A part of a test has only its own requests. The findings are those of the test's run. */
  private ReplacedRun dropped(ScenarioResult row, ScenarioResult test, RunResult run) {
    RunResult ofTest =
        test.runs().stream().filter(one -> one.run() == run.run()).findFirst().orElse(run);
    RunEnding ending = new RunEnding(run);
    ScenarioResult whole = JUDGE.judgeWithoutCause(test.scenario(), List.of(sound(ofTest)));
    Verdict alone =
        row.scenario().partOfAnother()
            ? JUDGE.judgePart(row.scenario(), List.of(sound(run)), whole).verdict()
            : whole.verdict();
    Optional<PausedRun> paused = PausedRun.of(row, test, run);
    Optional<Finding> stop = CompletedRuns.reasonToStop(stored, ofTest);
    List<Finding> findings =
        alone.findings().stream()
            .filter(DroppedRuns::isAboutCluster)
            // one run can seem overloaded, although the test as a whole was served
            .filter(finding -> Results.has(row.verdict().findings(), finding.code()))
            .filter(finding -> paused.filter(one -> one.explains(finding)).isEmpty())
            // the result keeps a protective stop separately
            .filter(finding -> stop.filter(one -> one.code() == finding.code()).isEmpty())
            .map(finding -> dated(finding, run))
            .toList();
    long errors =
        ending.iterationsWithOwnErrors().stream().mapToLong(IterationResult::errors).sum()
            - paused.map(PausedRun::timeouts).orElse(0L);
    boolean spoiled =
        alone.withheld() != null
            || alone.findings().stream().map(Finding::code).anyMatch(OF_GENERATOR::contains);
    return new ReplacedRun(
        run.lostHosts().isEmpty()
            ? UNFINISHED
            : new Finding(Code.MEMBER_LOST, Replacements.lostHosts(run)),
        run,
        new ReplacedRun.Kept(findings, Math.max(0, errors), !ending.cutShort() && !spoiled));
  }

  /** The run without the effects of an early end. */
  private static RunResult sound(RunResult run) {
    RunEnding ending = new RunEnding(run);
    return run.with(ending.wholeIterations(), run.observed(), ending.otherFindings())
        .replacing(List.of());
  }

  private static boolean isAboutCluster(Finding finding) {
    return finding.invalidates()
        ? !OF_GENERATOR.contains(finding.code())
        : NOTES_ON_CLUSTER.contains(finding.code());
  }

  private static Finding dated(Finding finding, RunResult run) {
    return new Finding(
        finding.code(), finding.message() + " (in run " + run.run() + ", before resuming)");
  }
}
