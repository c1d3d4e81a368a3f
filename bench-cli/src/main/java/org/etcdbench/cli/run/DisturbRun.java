package org.etcdbench.cli.run;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.capacity.CapacityListener;
import org.etcdbench.core.disturb.ScriptKind;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.disturb.DisturbComparison;
import org.etcdbench.report.format.DisturbPresenter;
import org.etcdbench.report.format.Presenter;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.runner.RunOutcome;
import org.etcdbench.runner.Runner;

/**
 * Runs a load under events or observation, and prints the result.
 *
 * @param json whether the result is printed for scripts
 * @param full whether to print the full report instead of the summary
 */
public record DisturbRun(RunSession session, boolean json, boolean full) {
  /** Prints the plan of a script, or runs it; returns the exit code. */
  public int runOrPrint(Runner runner, ScriptKind kind, List<String> names, boolean dryRun)
      throws ClusterException, InterruptedException {
    if (!dryRun) {
      return run(runner, names);
    }
    PrintWriter out = session.command().commandLine().getOut();
    DisturbDryRun.printScript(runner.preview(), names, kind, out);
    out.flush();
    return ExitCode.OK;
  }

  /**
   * Runs the experiment and returns the exit code.
   *
   * @param names the configuration name of each plan
   */
  int run(Runner runner, List<String> names) throws ClusterException, InterruptedException {
    if (!runner.preview().plan().source().script().isEmpty() && !session.cluster().existing()) {
      session.say(
          Units.count(runner.preview().plan().source().script().size(), "event")
              + ", about "
              + Units.clock(runner.preview().expected())
              + " in total");
    }
    session.confirm(runner);
    Optional<LiveStatus> status = session.liveStatus();
    DisturbProgress progress =
        new DisturbProgress(
            session,
            names,
            status.map(
                shown -> LiveEvents.show(shown, runner.preview(), session.surroundings().time())));
    List<RunOutcome> outcomes =
        session.run(
            runner,
            new CommandListener(
                session,
                status,
                Collections.nCopies(names.size(), progress),
                new CapacityListener() {},
                progress));
    if (outcomes.size() > 1) {
      return finishComparison(names, outcomes);
    }
    return outcomes.isEmpty() ? ExitCode.OK : finish(outcomes.get(0));
  }

  /**
   * Differences do not affect the exit code. A lost write in any configuration takes precedence.
   */
  private int finishComparison(List<String> names, List<RunOutcome> outcomes) {
    printComparison(
        new DisturbComparison(
            IntStream.range(0, names.size())
                .mapToObj(i -> new DisturbComparison.Side(names.get(i), outcomes.get(i).result()))
                .toList()),
        outcomes.stream().filter(RunOutcome::measured).map(RunOutcome::result).toList());
    int code = ExitCode.OK;
    for (RunOutcome outcome : outcomes) {
      outcome.directory().ifPresent(this::sayFiles);
      int own = ExitCode.of(Presenter.of(outcome.result()).outcome());
      if (outcome.measured() || outcome.failure().isPresent()) {
        own = session.end(outcome, own);
      }
      code = outcome.result().lostData() ? own : ExitCode.worse(code, own);
    }
    return code;
  }

  private void printComparison(DisturbComparison comparison, List<BenchResult> measured) {
    PrintWriter out = session.command().commandLine().getOut();
    SummaryOutput output = new SummaryOutput(session.surroundings().screen(), out);
    if (json) {
      CommandOutput.print(
          session.command(), to -> DisturbPresenter.writeComparison(comparison, to));
    } else if (!measured.isEmpty()) {
      output.print(DisturbPresenter.compare(comparison));
    }
    if (full && !json) {
      for (BenchResult result : measured) {
        out.println();
        output.print(result, Optional.empty(), full);
      }
    }
    out.flush();
  }

  private int finish(RunOutcome outcome) {
    BenchResult result = outcome.result();
    Presenter presenter = Presenter.of(result);
    PrintWriter to = session.command().commandLine().getOut();
    if (json) {
      CommandOutput.print(
          session.command(), sink -> presenter.writeJson(outcome.directory(), sink));
    } else if (outcome.measured()) {
      new SummaryOutput(session.surroundings().screen(), to)
          .print(result, outcome.directory(), full);
    }
    to.flush();
    outcome.directory().ifPresent(this::sayFiles);
    return session.end(outcome, ExitCode.of(presenter.outcome()));
  }

  private void sayFiles(Path directory) {
    session.say("Result: " + directory);
    session.say("Report: " + directory.resolve(ResultFiles.PAGE));
  }
}
