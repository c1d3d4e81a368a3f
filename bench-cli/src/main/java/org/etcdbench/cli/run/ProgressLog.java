package org.etcdbench.cli.run;

import java.time.Duration;
import java.util.Locale;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;

/** Prints the lines of progress that remain: problems, and without a live display, each run. */
final class ProgressLog implements RunListener {
  private final Messages messages;
  private final RunTally tally;
  private final TestNames names;
  private final String prefix;
  private final boolean besideDisplay;
  private final boolean printsFigures;
  private String run = "";

  /**
   * Creates the log of one plan.
   *
   * @param variant the plan's name in a comparison; otherwise empty
   * @param reportsFigures false if the caller prints each run itself
   */
  ProgressLog(
      Messages messages,
      RunTally tally,
      String variant,
      boolean besideDisplay,
      boolean reportsFigures) {
    this.messages = messages;
    this.tally = tally;
    this.names = new TestNames(tally.plan());
    this.prefix = variant.isEmpty() ? "" : variant + " ";
    this.besideDisplay = besideDisplay;
    this.printsFigures = reportsFigures && !besideDisplay;
  }

  @Override
  public void generatorWarmup(Duration duration) {
    if (!besideDisplay && duration.toSeconds() > 0) {
      messages.progress("Warming up the load generator, " + Units.clock(duration));
    }
  }

  @Override
  public void runStarted(Scenario scenario, int number, int position, int total) {
    run =
        prefix
            + tally.position()
            + "/"
            + tally.total()
            + ", "
            + Units.clock(tally.eta())
            + " left: "
            + names.of(scenario);
  }

  @Override
  public void oneCpuRunStarted(Scenario scenario, int number, int position, int total) {
    runStarted(scenario, number, position, total);
    run += " on one CPU";
  }

  @Override
  public void otherClients(String waited) {
    if (printsFigures) {
      messages.progress("Other clients: " + waited);
    }
  }

  @Override
  public void aftermath(String sentence) {
    messages.notice(sentence);
  }

  @Override
  public void runEnded(Scenario scenario, RunResult result, BenchResult soFar) {
    if (printsFigures) {
      messages.progress(run + figures(result));
    }
    for (Finding finding : result.findings()) {
      // the user at a terminal knows of the interrupt, and the summary states it too
      boolean known = besideDisplay && finding.code() == Finding.Code.INTERRUPTED;
      if (finding.invalidates() && !known) {
        messages.notice("INVALID " + finding.code() + ": " + finding.message());
      }
    }
  }

  @Override
  public void runReplaced(Scenario scenario, ReplacedRun spoiled) {
    messages.progress(run + ": replacing this run: " + spoiled.reason().message());
  }

  private static String figures(RunResult result) {
    Measured measured = Measured.of(result);
    if (measured.okCount() == 0) {
      return measured.errors() > 0 ? ": no request succeeded" : ": nothing was measured";
    }
    double p99Ms = Metrics.LATENCY_P99.ifSupported(measured) / Units.NS_PER_MS;
    return String.format(Locale.ROOT, ": %s requests/s", Units.number(measured.okPerSec()))
        + (Double.isNaN(p99Ms) ? "" : ", p99 " + Units.time(p99Ms));
  }
}
