package org.etcdbench.cli.benchmark;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.ResultPlaces;
import org.etcdbench.cli.console.Screen;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Verbosity;
import org.etcdbench.cli.run.CommandListener;
import org.etcdbench.cli.run.RunProgress;
import org.etcdbench.cli.run.RunSession;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;
import org.etcdbench.report.export.UsualTest;
import org.etcdbench.report.format.Outcome;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.view.detail.ReportContext;
import org.etcdbench.runner.RunOutcome;
import org.etcdbench.runner.Runner;

/** Runs the plan of the {@code benchmark} command, and prints its result. */
final class BenchmarkRun {
  private final Subcommand subcommand;
  private final Output output;
  private final Optional<Summaries.Layout> layout;
  private final boolean perfdash;

  /** The format of stdout. */
  enum Output {
    ORIGINAL,
    TABLE,
    COMPARISON,
    JSON
  }

  /** Reads the flags of the original's output, if that is printed. */
  BenchmarkRun(Arguments arguments, Output output) {
    this.subcommand = arguments.subcommand();
    this.output = output;
    this.layout =
        output == Output.ORIGINAL ? Optional.of(Summaries.Layout.of(arguments)) : Optional.empty();
    this.perfdash = layout.isPresent() && arguments.isSet(Flag.REPORT_PERFDASH);
  }

  /**
   * Returns the exit code.
   *
   * @param keep whether the keys stay in an existing cluster
   */
  int execute(RunSession session, Runner runner, boolean keep)
      throws ClusterException, InterruptedException {
    // the question refers to the announcement, which is on stderr
    if (Prompts.visible(session.surroundings().environment())) {
      session.confirm(runner);
    } else {
      session.obtainConsent(runner);
    }
    RunOutcome outcome = measure(session, runner);
    if (outcome.measured()) {
      print(session, outcome, keep);
    }
    return session.end(outcome, ExitCode.of(Outcome.ofMeasurement(outcome.result())));
  }

  private RunOutcome measure(RunSession session, Runner runner)
      throws ClusterException, InterruptedException {
    RunProgress progress = session.progress(runner);
    progress.countRequests();
    if (Verbosity.verbose(session.command())) {
      progress.printSteps();
    }
    if (output == Output.ORIGINAL || output == Output.TABLE) {
      progress.omitFigures();
    }
    return session.run(runner, CommandListener.of(session, progress, printer(session))).get(0);
  }

  private RunListener printer(RunSession session) {
    if (layout.isEmpty()) {
      return new RunListener() {};
    }
    PrintWriter out = session.command().commandLine().getOut();
    return new Summaries(
        layout.get(),
        text -> {
          out.print(text);
          out.flush();
        },
        session.messages()::warning);
  }

  private void print(RunSession session, RunOutcome outcome, boolean keep) {
    BenchResult result = outcome.result();
    Screen screen = session.surroundings().screen();
    PrintWriter out = session.command().commandLine().getOut();
    Messages messages = session.messages();
    Conclusion conclusion = new Conclusion(result, keep, screen.program());
    if (output == Output.COMPARISON) {
      Summary summary = ReportContext.of(result).summary();
      new SummaryOutput(screen, out).print(result, outcome.directory(), false);
      outcome
          .directory()
          .ifPresent(saved -> new ResultPlaces(screen, out).print(saved, summary.notes()));
      out.flush();
      conclusion.facts().forEach(messages::notice);
      conclusion.warnings(summary).forEach(messages::notice);
      savedTable(outcome).ifPresent(file -> messages.notice("Table: " + file));
      return;
    }
    if (output == Output.JSON) {
      CommandOutput.print(session.command(), to -> ReportFormats.byName("json").write(result, to));
    } else if (output == Output.TABLE) {
      CommandOutput.print(session.command(), to -> ReportFormats.TABLE.write(result, to));
    }
    out.flush();
    conclusion.lines().forEach(messages::notice);
    outcome.directory().ifPresent(saved -> messages.notice("Result: " + saved));
    savedTable(outcome).ifPresent(file -> messages.notice("Table: " + file));
    if (perfdash && !result.valid()) {
      messages.warning("No perfdash file was written, because the result is not valid");
    } else if (perfdash) {
      new PerfdashFiles(subcommand, session.surroundings().environment())
          .write(result)
          .forEach(file -> messages.notice("Perfdash: " + file));
    }
  }

  private static Optional<Path> savedTable(RunOutcome outcome) {
    return outcome
        .directory()
        .filter(any -> UsualTest.produced(outcome.result()) && outcome.saveErrors().isEmpty())
        .map(saved -> saved.resolve(ReportFormats.TABLE.fileName()));
  }
}
