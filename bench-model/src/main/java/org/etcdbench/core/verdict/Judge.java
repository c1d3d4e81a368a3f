package org.etcdbench.core.verdict;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ErrorCount;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.RequestError;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.result.derived.Disturbances;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.verdict.cause.Causes;

/** Decides whether a row's measurements are valid. */
public final class Judge {
  /** Findings about a whole mix, which its parts do not inherit. */
  private static final Set<Code> OF_ALL_KINDS =
      EnumSet.of(
          Code.ERRORS, Code.SOME_ERRORS, Code.WORKERS, Code.WORKER_APART, Code.LATENCY_WITHHELD);

  /** This share of failures breaks Little's law, even if the profile tolerates it. */
  private static final double MANY_ERRORS_SHARE = 0.01;

  private final double maxErrorPct;
  private final boolean equalMembers;
  private final boolean coldGenerator;

  /**
   * Creates a judge.
   *
   * @param equalMembers whether members were given equal CPU shares
   */
  public Judge(double maxErrorPct, boolean equalMembers) {
    this(maxErrorPct, equalMembers, false);
  }

  /**
   * Creates a judge whose advice fits the generator's warm-up.
   *
   * @param coldGenerator whether that warm-up was turned off
   */
  public Judge(double maxErrorPct, boolean equalMembers, boolean coldGenerator) {
    this.coldGenerator = coldGenerator;
    this.maxErrorPct = maxErrorPct;
    this.equalMembers = equalMembers;
  }

  /** Returns the row with its verdict. In its runs, a disturbed window counts as served. */
  public ScenarioResult judge(Scenario scenario, List<RunResult> runs) {
    ScenarioResult judged = judgeWithoutCause(scenario, runs);
    return new ScenarioResult(
        scenario, judged.runs(), judged.verdict(), Causes.of(judged).orElse(null), null, null);
  }

  /** Like {@link #judge}, without looking for the bottleneck. */
  public ScenarioResult judgeWithoutCause(Scenario scenario, List<RunResult> measured) {
    List<RunResult> runs = Disturbances.excused(scenario, measured);
    ScenarioResult unjudged = ScenarioResult.unjudged(scenario, runs);
    List<Finding> findings = new ArrayList<>();
    runs.forEach(run -> findings.addAll(run.findings()));
    findings.addAll(ofDroppedRuns(runs));
    errors(unjudged, findings);
    littlesLaw(unjudged, findings);
    OverheadChecks.of(unjudged).ifPresent(findings::add);
    findings.addAll(GeneratorChecks.of(unjudged));
    BacklogChecks.ofDisturbances(runs).ifPresent(findings::add);
    // failed requests also take time outside the window, and a client pauses after each
    if (findings.stream().anyMatch(finding -> finding.code() == Code.ERRORS)
        || unjudged.errors() > MANY_ERRORS_SHARE * unjudged.attempts()) {
      findings.removeIf(finding -> finding.code() == Code.LITTLES_LAW);
    }
    PauseChecks.of(unjudged).ifPresent(findings::add);
    CompilationChecks.of(unjudged, coldGenerator).ifPresent(findings::add);
    // members that are saturated under a quota log its pauses as slow requests and syncs
    if (!(scenario.saturates() && unjudged.throttled())) {
      findings.addAll(LogFindings.of(unjudged));
    }
    findings.addAll(WorkerChecks.of(runs));
    if (equalMembers) {
      MemberCpuChecks.of(unjudged).ifPresent(findings::add);
    }
    Verdict verdict = verdict(unjudged, unjudged, findings.stream().distinct().toList());
    return ScenarioResult.judged(scenario, runs, verdict);
  }

  /**
   * Judges a load on a disturbed cluster. Failed and delayed requests are what it measures, so only
   * the generator and the run's own findings can invalidate it.
   */
  public static ScenarioResult judgeDisturbed(Scenario scenario, RunResult run) {
    List<RunResult> runs = List.of(run);
    List<Finding> findings = new ArrayList<>(run.findings());
    findings.addAll(GeneratorChecks.ofDisturbed(ScenarioResult.unjudged(scenario, runs)));
    findings.addAll(WorkerChecks.of(runs));
    return ScenarioResult.judged(
        scenario, runs, new Verdict(findings.stream().distinct().toList()));
  }

  /** Judges one request type of a mix, which inherits the findings of the whole run. */
  public ScenarioResult judgePart(Scenario part, List<RunResult> measured, ScenarioResult whole) {
    List<RunResult> runs = Disturbances.excused(whole.scenario(), measured);
    List<Finding> findings =
        new ArrayList<>(
            whole.verdict().findings().stream()
                .filter(finding -> !OF_ALL_KINDS.contains(finding.code()))
                .toList());
    ScenarioResult unjudged = ScenarioResult.unjudged(part, runs);
    findings.addAll(ofDroppedRuns(runs).stream().filter(one -> !findings.contains(one)).toList());
    errors(unjudged, findings);
    // events are late whenever their writes are
    if (part.operation() == Operation.WATCH
        && whole.runs().stream().noneMatch(RunResult::fellBehind)) {
      BacklogChecks.ofWatchers(runs).ifPresent(findings::add);
      BacklogChecks.ofDisturbances(runs)
          .filter(note -> findings.stream().noneMatch(one -> one.code() == note.code()))
          .ifPresent(findings::add);
    }
    return ScenarioResult.judged(part, runs, verdict(unjudged, whole, findings));
  }

  private static List<Finding> ofDroppedRuns(List<RunResult> runs) {
    return runs.stream()
        .flatMap(run -> run.replacedRuns().stream())
        .flatMap(dropped -> dropped.evidence().stream())
        .flatMap(kept -> kept.findings().stream())
        .toList();
  }

  /** Withholds the distorted latencies of a test that is otherwise valid. */
  private static Verdict verdict(ScenarioResult row, ScenarioResult test, List<Finding> findings) {
    Verdict whole = new Verdict(findings);
    List<Slo.Figure> distorted = whole.valid() ? GeneratorChecks.distorted(row, test) : List.of();
    if (distorted.isEmpty()) {
      return whole;
    }
    Finding note =
        new Finding(
            Code.LATENCY_WITHHELD,
            String.format(
                Locale.ROOT,
                "delays of the load generator may account for more than %.0f%% of these latencies, so they are withheld: %s",
                100 * GeneratorChecks.MATERIAL_SHARE,
                distorted.stream().map(Slo.Figure::label).collect(Collectors.joining(", "))));
    return new Verdict(Stream.concat(findings.stream(), Stream.of(note)).toList(), distorted);
  }

  private void errors(ScenarioResult scenario, List<Finding> findings) {
    long errors = scenario.errors();
    if (errors == 0) {
      return;
    }
    double pct = 100.0 * errors / scenario.attempts();
    long ownErrors =
        scenario.runs().stream()
            .mapToLong(run -> ErrorCount.ofIterations(run.measured()).errors())
            .sum();
    boolean tooMany = pct > maxErrorPct;
    String count =
        String.format(
            Locale.ROOT,
            "%d of %d requests failed (%.3f%%, limit %s%%)%s",
            errors,
            scenario.attempts(),
            pct,
            maxErrorPct,
            errors > ownErrors ? ", including those before resuming" : "");
    String message =
        RequestError.mostFrequent(scenario)
            .map(error -> error.text() + error.remedy().map("; "::concat).orElse("") + "; " + count)
            .orElse(count);
    findings.add(new Finding(tooMany ? Code.ERRORS : Code.SOME_ERRORS, message));
  }

  private static void littlesLaw(ScenarioResult scenario, List<Finding> findings) {
    if (scenario.breaksLittlesLaw()) {
      findings.add(
          new Finding(
              Code.LITTLES_LAW,
              String.format(
                  Locale.ROOT,
                  "throughput × mean latency differs by %+.1f%% from the number of clients (%d)",
                  scenario.littlesLawPct(),
                  scenario.scenario().clients().orElseThrow())));
    }
  }
}
