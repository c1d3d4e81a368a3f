package org.etcdbench.cli.measure;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.etcdbench.cli.console.Screen;
import org.etcdbench.cli.console.Verbosity;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Summary;
import org.jspecify.annotations.Nullable;

/**
 * Reports progress in one line that updates in place on a terminal. Without a terminal, prints one
 * line after each run.
 */
final class ProgressLine implements RunListener {
  private static final String ERASE = "\r\u001b[K";

  private final PrintWriter err;
  private final @Nullable PrintWriter live;
  private final int width;
  private final TimeLeft timeLeft;
  private final RowWords words;
  private final String name;

  private final @Nullable InterimAnswer interim;
  private String run = "";
  private boolean reportsFigures = true;

  /** Reports progress after other processes completed {@code repetitionsBefore} repetitions. */
  ProgressLine(PrintWriter err, Screen screen, Time time, Plan plan, int repetitionsBefore) {
    this(err, screen, new TimeLeft(time, plan, repetitionsBefore, 1), plan, "", 1);
  }

  /**
   * Reports progress for one of several interleaved variants.
   *
   * @param variants the total number of variants
   */
  ProgressLine(PrintWriter err, Screen screen, Time time, Plan plan, String name, int variants) {
    this(err, screen, new TimeLeft(time, plan, 0, variants), plan, name, variants);
  }

  private ProgressLine(
      PrintWriter err, Screen screen, TimeLeft timeLeft, Plan plan, String name, int variants) {
    this.name = name.isEmpty() ? "" : name + " ";
    this.err = err;
    this.live = screen.live();
    this.width = screen.width();
    this.timeLeft = timeLeft;

    // variants would erase each other's summaries, and a fork sees only one repetition
    this.interim =
        live == null || variants > 1 || plan.forked()
            ? null
            : new InterimAnswer(live, width, screen.coloured() != null);
    this.words = RowWords.of(plan.scenarios().stream().map(ProgressLine::row).toList(), Set.of());
  }

  /** Wraps a scenario in an empty result. */
  private static ScenarioResult row(Scenario scenario) {
    return new ScenarioResult(scenario, List.of(), new Verdict(List.of()), null, null, null);
  }

  /** See {@link TimeLeft#expect}. */
  void expect(int before, int total) {
    timeLeft.expect(before, total);
  }

  /** Omits the figures after each run, for a caller that prints the run itself. */
  void omitFigures() {
    reportsFigures = false;
  }

  /** Prints a permanent line. */
  void say(String line) {
    say(line, err);
  }

  private void say(String line, PrintWriter to) {
    eraseLine();
    if (interim != null) {
      interim.retain();
    }
    to.println("# " + line);
    to.flush();
  }

  /** Erases the progress line and the provisional summary. */
  void erase() {
    eraseLine();
    if (interim != null) {
      interim.erase();
    }
  }

  private void eraseLine() {
    if (live != null) {
      live.print(ERASE);
      live.flush();
    }
  }

  private void show(String text) {
    if (live != null) {
      String shown = text.length() < width ? text : text.substring(0, width - 1);
      live.print(ERASE + shown);
      live.flush();
    }
  }

  @Override
  public void generatorWarmup(Duration duration) {
    String what = "Warming up the load generator, " + Units.clock(duration);
    if (duration.toSeconds() == 0) {
      return;
    }
    if (live == null) {
      say(what);
    } else {
      show(what);
    }
  }

  @Override
  public void runStarted(Scenario scenario, int number, int position, int total) {
    start(scenario, position, total, false);
  }

  @Override
  public void oneCpuRunStarted(Scenario scenario, int number, int position, int total) {
    start(scenario, position, total, true);
  }

  private void start(Scenario scenario, int position, int total, boolean oneCpu) {
    timeLeft.runStarted(position, total, oneCpu);
    run =
        name
            + timeLeft.position(position)
            + "/"
            + timeLeft.total()
            + ", "
            + Units.clock(timeLeft.get())
            + " left: "
            + name(scenario)
            + (oneCpu ? " on one CPU" : "");
    show(run + ": starting");
  }

  private String name(Scenario scenario) {
    return words.of(row(scenario));
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    show(run + (kind == IterationResult.Kind.WARMUP ? ": warming up" : ": measuring"));
  }

  @Override
  public void otherClients(String waited) {
    if (reportsFigures) {
      say("Other clients: " + waited);
    }
  }

  @Override
  public void aftermath(String sentence) {
    say(sentence, Verbosity.always(err));
  }

  @Override
  public void runEnded(Scenario scenario, RunResult result, BenchResult soFar) {
    timeLeft.runEnded(scenario);
    if (live == null && reportsFigures) {
      say(run + figures(result));
    }
    for (Finding finding : result.findings()) {
      if (finding.invalidates()) {
        say("INVALID " + finding.code() + ": " + finding.message());
      }
    }
  }

  @Override
  public void runReplaced(Scenario scenario, ReplacedRun spoiled) {
    timeLeft.runReplaced(scenario);
    say(run + ": replacing this run: " + spoiled.reason().message());
  }

  @Override
  public void repetitionEnded(int repetition, BenchResult soFar) {
    int repetitions = timeLeft.repetitions();
    if (interim != null && repetition < repetitions) {
      erase();
      interim.print(Summary.soFar(soFar, repetition, repetitions));
    }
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
