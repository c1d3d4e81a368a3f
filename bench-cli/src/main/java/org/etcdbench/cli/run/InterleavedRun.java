package org.etcdbench.cli.run;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.DocumentPrinter;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.ResultPlaces;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.options.SloOption;
import org.etcdbench.cli.results.GateCommand;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.disturb.ScriptKind;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.SideNames;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.format.ComparisonView;
import org.etcdbench.report.format.Outcome;
import org.etcdbench.report.gate.Gate;
import org.etcdbench.report.gate.GateAnswer;
import org.etcdbench.report.gate.GateRules;
import org.etcdbench.report.gate.GateView;
import org.etcdbench.report.gate.InterleavedView;
import org.etcdbench.report.gate.SideBySideView;
import org.etcdbench.report.gate.TurnsJson;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RankLimit;
import org.etcdbench.report.summary.ReliableResult;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.summary.Title;
import org.etcdbench.report.view.TuningView;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.GateRunner;
import org.etcdbench.runner.RunOutcome;
import org.etcdbench.runner.RunProfile;
import org.etcdbench.runner.Runner;

/**
 * Runs a profile on interleaved variants, saves a result for each, and reports regressions against
 * the first. Variants that are values of flags or variables get a table instead of a decision.
 */
final class InterleavedRun {
  private final RunSession session;
  private final Surroundings surroundings;
  private final boolean json;
  private final boolean full;
  private final PrintWriter out;
  private final PrintWriter err;

  /**
   * Prepares the comparison.
   *
   * @param json whether the decision is printed for scripts
   * @param full whether to print the full comparison instead of the summary
   */
  InterleavedRun(RunSession session, boolean json, boolean full) {
    this.session = session;
    this.surroundings = session.surroundings();
    this.json = json;
    this.full = full;
    this.out = session.command().commandLine().getOut();
    this.err = session.err();
  }

  /**
   * Runs the comparison and returns the exit code.
   *
   * @param profiles reads the profile with a variant's overrides
   */
  int run(List<Variant> variants, Function<List<String>, RunProfile> profiles, boolean dryRun)
      throws ClusterException, InterruptedException {
    List<Experiment.Compare.Variant> compared = session.compared(variants, profiles);
    Runner runner =
        session.prepare(
            compared.get(0).profile(),
            new Experiment.Compare(compared),
            variants.get(0).etcd(),
            false);
    session.announce(runner);
    List<String> names = variants.stream().map(Variant::suffix).toList();
    Optional<ScriptKind> script = ScriptKind.ofRun(runner.preview().plan());
    if (script.isPresent()) {
      return new DisturbRun(session, json, full).runOrPrint(runner, script.get(), names, dryRun);
    }
    if (!isTuning(variants)) {
      tooFewRuns(runner.preview().plans(), compared.get(0), variants.get(0))
          .ifPresent(session.messages()::warning);
    }
    if (dryRun) {
      for (int i = 0; i < names.size(); i++) {
        out.println("# " + names.get(i));
        Plan plan = runner.preview().plans().get(i);
        DryRun.printVariant(plan, compared.get(i).site().runsSideBySide(plan), out);
      }
      return ExitCode.OK;
    }
    session.confirm(runner);
    List<RunOutcome> outcomes =
        session.run(runner, CommandListener.of(session, session.progress(runner, names)));
    return finish(variants, outcomes);
  }

  /** A worse value is a finding of a tuning run, not a regression. */
  private static boolean isTuning(List<Variant> variants) {
    return !variants.get(0).settings().isEmpty();
  }

  /** A warning if the user has stated too few runs for a decision; otherwise empty. */
  private static Optional<String> tooFewRuns(
      List<Plan> plans, Experiment.Compare.Variant base, Variant given) {
    Plan first = plans.get(0);
    int fewest = plans.stream().mapToInt(Plan::runs).min().orElseThrow();
    // runs that are compared in pairs need no rank test
    boolean paired = base.site().runsSideBySide(first) && fewest >= LogEstimate.MIN_RUNS;
    // all tests share their runs, unless some are replaced
    if (paired
        || plans.stream()
            .skip(1)
            .noneMatch(other -> RankLimit.tooFewRuns(first.runs(), other.runs(), 1))) {
      return Optional.empty();
    }
    String problem = "too few runs to detect a regression: ";
    String runs = Units.count(fewest, "run") + " per side";
    if (first.source().runGoal().isPresent()) {
      return Optional.of(problem + "the time limit allows about " + runs + "; raise --max-time");
    }
    boolean overridden = !Settings.RUNS.textsIn(given.overrides()).isEmpty();
    return Optional.of(
        problem
            + runs
            + "; use "
            + (overridden ? "-p runs=" : "--runs ")
            + ReliableResult.MIN_RUNS);
  }

  private int finish(List<Variant> variants, List<RunOutcome> outcomes) {
    int code = ExitCode.OK;
    List<BenchResult> results = new ArrayList<>();
    List<String> directories = new ArrayList<>();
    List<Variant> measured = new ArrayList<>();
    for (int i = 0; i < outcomes.size(); i++) {
      RunOutcome outcome = outcomes.get(i);
      int own = ExitCode.of(Outcome.ofMeasurement(outcome.result()));
      if (outcome.measured() || outcome.failure().isPresent()) {
        own = session.end(outcome, own);
      }
      code = code == ExitCode.OK ? own : code;
      if (outcome.measured()) {
        results.add(outcome.result());
        measured.add(variants.get(i));
        directories.add(outcome.directory().map(Path::toString).orElse(""));
      }
    }
    boolean tuning = isTuning(variants);
    List<Gate> gates = code == ExitCode.OK && !tuning ? gates(results) : List.of();
    List<String> lacking =
        gates.stream()
            .flatMap(
                gate -> Stream.concat(gate.invalid().stream(), gate.invalidBaseline().stream()))
            .distinct()
            .toList();
    if (!lacking.isEmpty()) {
      err.println("cannot compare every test:");
      lacking.forEach(reason -> err.println("  " + reason));
      code = ExitCode.INVALID;
    }
    List<GateAnswer> decisions = new ArrayList<>();
    for (int i = 0; lacking.isEmpty() && i < gates.size(); i++) {
      decisions.add(GateAnswer.of(gates.get(i).judge(), results.get(i + 1)));
    }
    if (json) {
      CommandOutput.print(
          session.command(), to -> TurnsJson.write(results, directories, decisions, to));
    } else if (tuning) {
      printTuning(results, measured.stream().map(Variant::settings).toList());
      printPlaces(outcomes, false);
    } else {
      for (int i = 1; i < results.size(); i++) {
        print(List.of(results.get(0), results.get(i)));
      }
      for (int i = 1; i < variants.size(); i++) {
        legend(variants.get(0), variants.get(i), i == 1).forEach(out::println);
      }
      printPlaces(outcomes, !decisions.isEmpty() && sideBySide(results.get(0)));
    }
    if (!json) {
      new ResultPlaces(surroundings.screen(), out)
          .printProfileChanges(outcomes.stream().flatMap(one -> one.directory().stream()).toList());
    }
    return code == ExitCode.OK ? code(tuning, results, decisions) : code;
  }

  /** A tuning run has no reference, so the targets of all its variants count. */
  private static int code(boolean tuning, List<BenchResult> results, List<GateAnswer> decisions) {
    return tuning
        ? SloOption.code(results.stream().map(Targets::of))
        : decisions.stream().map(GateCommand::code).reduce(ExitCode.OK, ExitCode::worse);
  }

  private static List<Gate> gates(List<BenchResult> results) {
    GateRules rules = GateRunner.DEFAULT.rules();
    return results.stream()
        .skip(1)
        .map(result -> new Gate(results.get(0), result, rules, List.of()))
        .toList();
  }

  /** Compares the second of two results with the first. */
  private void print(List<BenchResult> pair) {
    Comparison comparison = SideNames.in(Comparison.by(new ComparedKey.OfResult(), pair), pair);
    Gate gate = gates(pair).get(0);
    boolean complete =
        pair.stream().allMatch(result -> result.status() == BenchResult.Status.COMPLETE);
    boolean allUsable = gate.invalid().isEmpty() && gate.invalidBaseline().isEmpty();
    Optional<GateAnswer> decision =
        complete
            ? gate.judgeUsableTests().map(report -> GateAnswer.of(report, pair.get(1)))
            : Optional.empty();
    SummaryOutput output = new SummaryOutput(surroundings.screen(), out);
    if (full) {
      if (allUsable && decision.isPresent()) {
        DocumentPrinter.FULL.print(GateView.of(decision.get()), out);
        out.println();
      }
      DocumentPrinter.FULL.print(ComparisonView.of(comparison, pair), out);
    } else if (allUsable && decision.isPresent() && sideBySide(pair.get(0))) {
      output.print(new SideBySideView(SideNames.of(pair), pair, decision.get()).document());
    } else {
      Summary summary = output.runnable(Summary.of(comparison, pair), pair, List.of());
      output.print(new InterleavedView(summary, decision, allUsable).document());
    }
    out.println();
  }

  private static boolean sideBySide(BenchResult result) {
    return result.environment().sharesOfMembers().filter(MemberCpus::sideBySide).isPresent();
  }

  private void printTuning(List<BenchResult> results, List<Map<String, String>> settings) {
    if (results.size() < 2) {
      return;
    }
    SummaryOutput output = new SummaryOutput(surroundings.screen(), out);
    Comparison comparison = Comparison.by(new ComparedKey.OfResult(), results);
    Summary summary = output.runnable(Summary.of(comparison, results), results, List.of());
    TuningView view =
        new TuningView(Title.subject(results, comparison), summary, comparison, settings);
    for (Document document : view.withTargets(results)) {
      output.print(document);
      out.println();
    }
    if (full) {
      DocumentPrinter.FULL.print(ComparisonView.of(comparison, results), out);
      out.println();
    }
  }

  private void printPlaces(List<RunOutcome> outcomes, boolean sideBySide) {
    List<String> directories =
        outcomes.stream()
            .flatMap(outcome -> outcome.directory().stream())
            .map(Path::toString)
            .toList();
    directories.forEach(directory -> out.println("Result:  " + directory));
    if (directories.size() > 1 && !full) {
      boolean gate = sideBySide && directories.size() == 2;
      out.println(
          "Details: "
              + ShellWords.quoted(surroundings.screen().program())
              + (gate ? " gate --full --baseline " : " compare --full --ignore-fingerprint ")
              + directories.stream().map(ShellWords::quoted).collect(Collectors.joining(" ")));
    }
    out.flush();
  }

  /** Explains the variants' letters. A variant named after its version needs no explanation. */
  private static List<String> legend(Variant base, Variant other, boolean withBase) {
    if (!base.etcd().etcd().equals(other.etcd().etcd())) {
      return (withBase ? Stream.of(base, other) : Stream.of(other))
          .map(variant -> variant.suffix() + ": " + variant.etcd().etcd().orElseThrow())
          .toList();
    }
    List<String> changes = new ArrayList<>(other.overrides());
    changes.removeAll(base.overrides());
    changes.remove(VariantOptions.VERSION + other.suffix());
    return changes.isEmpty()
        ? List.of()
        : List.of(
            other.suffix()
                + ": like "
                + base.suffix()
                + ", with "
                + String.join(" ", changes.stream().map(Secrets::hiddenInOverride).toList()));
  }
}
