package org.etcdbench.cli.measure;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.api.runner.Experiment;
import org.etcdbench.api.runner.GateRunner;
import org.etcdbench.api.runner.RunOutcome;
import org.etcdbench.api.runner.RunProfile;
import org.etcdbench.api.runner.Runner;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.results.GateCommand;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.run.Estimate;
import org.etcdbench.core.run.Plan;
import org.etcdbench.report.format.GateText;
import org.etcdbench.report.format.TurnsJson;
import org.etcdbench.report.gate.Gate;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateRules;

/**
 * Runs a profile on several clusters that take turns, keeps a result of each, and says whether the
 * others are worse than the first.
 */
final class TurnsRun {
  private final RunSession session;
  private final Surroundings surroundings;
  private final boolean json;
  private final PrintWriter out;
  private final PrintWriter err;

  /**
   * A comparison that has not started.
   *
   * @param json whether the decision is printed for scripts
   */
  TurnsRun(RunSession session, boolean json) {
    this.session = session;
    this.surroundings = session.surroundings();
    this.json = json;
    this.out = session.command().commandLine().getOut();
    this.err = session.err();
  }

  /**
   * Runs it, and returns the exit code.
   *
   * @param profiles reads the profile with a variant's overrides
   */
  int run(List<Variant> variants, Function<List<String>, RunProfile> profiles, boolean dryRun)
      throws ClusterException, InterruptedException {
    List<Experiment.Compare.Variant> compared =
        variants.stream()
            .map(
                one ->
                    new Experiment.Compare.Variant(
                        one.suffix(),
                        profiles.apply(one.overrides()),
                        session.cluster().site(one.etcd(), false, surroundings)))
            .toList();
    Runner runner =
        session.prepare(
            compared.get(0).profile(),
            new Experiment.Compare(compared),
            variants.get(0).etcd(),
            false);
    List<ProgressLine> lines = new ArrayList<>();
    for (int i = 0; i < variants.size(); i++) {
      Plan plan = runner.preview().plans().get(i);
      String name = variants.get(i).suffix();
      lines.add(
          new ProgressLine(
              err, surroundings.screen(), surroundings.time(), plan, name, variants.size()));
      if (dryRun) {
        out.println("# " + name);
        DryRun.print(plan, Estimate.of(plan), out);
      }
    }
    if (dryRun) {
      return ExitCode.OK;
    }
    List<RunOutcome> outcomes =
        session.run(runner, new CommandListener(session::say, surroundings.leftovers(), lines));
    lines.forEach(ProgressLine::erase);
    try {
      return finish(outcomes);
    } catch (IOException e) {
      throw new FailedException("cannot print: " + e.getMessage(), e);
    }
  }

  private int finish(List<RunOutcome> outcomes) throws IOException {
    int code = ExitCode.OK;
    List<BenchResult> results = new ArrayList<>();
    List<Path> directories = new ArrayList<>();
    for (RunOutcome outcome : outcomes) {
      int own = RunCommand.code(outcome.result());
      if (outcome.measured() || outcome.failure().isPresent()) {
        own = session.end(outcome, own);
      }
      code = code == ExitCode.OK ? own : code;
      if (outcome.directory().isPresent()) {
        results.add(outcome.result());
        directories.add(outcome.directory().get());
      }
    }
    List<Gate> gates = code == ExitCode.OK ? gates(results) : List.of();
    List<String> lacking =
        gates.stream()
            .flatMap(
                gate -> Stream.concat(gate.invalid().stream(), gate.invalidBaseline().stream()))
            .distinct()
            .toList();
    if (!lacking.isEmpty()) {
      err.println("cannot compare the results:");
      lacking.forEach(reason -> err.println("  " + reason));
      code = ExitCode.INVALID;
    }
    List<GateReport> decisions =
        lacking.isEmpty() ? gates.stream().map(Gate::judge).toList() : List.of();
    print(results, directories, decisions);
    return code == ExitCode.OK ? code(decisions) : code;
  }

  private static List<Gate> gates(List<BenchResult> results) {
    GateRules rules = GateRunner.DEFAULT.rules();
    return results.stream()
        .skip(1)
        .map(result -> new Gate(results.get(0), result, rules, List.of()))
        .toList();
  }

  private static int code(List<GateReport> decisions) {
    int code = ExitCode.OK;
    for (GateReport decision : decisions) {
      code = GateCommand.worse(code, GateCommand.code(decision, false));
    }
    return code;
  }

  private void print(List<BenchResult> results, List<Path> directories, List<GateReport> decisions)
      throws IOException {
    if (json) {
      TurnsJson.write(results, directories.stream().map(Path::toString).toList(), decisions, out);
      return;
    }
    for (GateReport decision : decisions) {
      GateText.writeSummary(decision, out);
      out.println();
    }
    directories.forEach(directory -> out.println("Result:  " + directory));
    if (directories.size() > 1) {
      out.println(
          "Details: "
              + surroundings.screen().program()
              + " compare --ignore-fingerprint "
              + directories.get(0)
              + " "
              + directories.get(1));
    }
    out.flush();
  }
}
