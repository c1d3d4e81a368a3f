package org.etcdbench.cli.measure;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.time.Time;

/** Reports each step of a benchmark, in the manner of JMH. */
final class Progress implements RunListener {
  private final PrintWriter err;
  private final Plan plan;
  private final TimeLeft timeLeft;

  private final int drivers;
  private final boolean existing;
  private boolean begun;

  /**
   * Creates the listener before the benchmark starts.
   *
   * @param existing whether the target is an existing cluster
   * @param repetitionsBefore the number of repetitions completed by other processes
   */
  Progress(PrintWriter err, Time time, Plan plan, boolean existing, int repetitionsBefore) {
    this.err = err;
    this.plan = plan;
    this.timeLeft = new TimeLeft(time, plan, repetitionsBefore, 1);

    this.drivers = plan.drivers().size();
    this.existing = existing;
  }

  /** See {@link TimeLeft#expect}. */
  void expect(int before, int total) {
    timeLeft.expect(before, total);
  }

  @Override
  public void generatorWarmup(Duration duration) {
    // each driver warms up for the full duration
    String each = drivers == 1 ? "" : " for each of " + drivers + " drivers";
    String where = existing ? "; no requests are sent to the cluster" : "";
    String length =
        plan.warmUntilSteady()
            ? " until steady, at most " + Units.clock(duration)
            : ", " + Units.clock(duration);
    err.println("# Warming up the generator" + length + each + where);
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    start(scenario, run, position, total, false);
  }

  @Override
  public void oneCpuRunStarted(Scenario scenario, int run, int position, int total) {
    start(scenario, run, position, total, true);
  }

  private void start(Scenario scenario, int run, int position, int total, boolean oneCpu) {
    begun = false;
    timeLeft.runStarted(position, total, oneCpu);
    err.println();
    err.printf(
        Locale.ROOT,
        "# Run progress: %.2f%% complete, ETA %s%n",
        100.0 * (timeLeft.position(position) - 1) / timeLeft.total(),
        Units.clock(timeLeft.get()));
    err.println("# Benchmark: etcd." + scenario.operation().label());
    err.println("# Parameters: (" + parameters(scenario) + ")");
    err.println(
        "# Run: "
            + run
            + " of "
            + timeLeft.repetitions()
            + (oneCpu ? ", all sizes on one CPU, for the estimate only" : ""));
  }

  private static String parameters(Scenario scenario) {
    return Arrays.stream(ScenarioKey.values())
        .filter(key -> key != ScenarioKey.OPERATION)
        .flatMap(key -> key.of(scenario).map(value -> key.label() + " = " + value).stream())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  @Override
  public void connected(List<String> pinned) {
    err.println("# Connections: " + String.join(", ", pinned));
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    announce(scenario, kind, index);
    if (kind == IterationResult.Kind.WARMUP || scenario.phases().isEmpty()) {
      begin(scenario, kind, index);
    }
  }

  @Override
  public void otherClients(String waited) {
    err.println("# Other clients: " + waited);
    err.flush();
  }

  @Override
  public void aftermath(String sentence) {
    err.println("# " + sentence);
    err.flush();
  }

  /** Announces a steady-state warm-up or a phased measurement before its first iteration. */
  private void announce(Scenario scenario, IterationResult.Kind kind, int index) {
    if (index > 1) {
      return;
    }
    if (kind == IterationResult.Kind.WARMUP) {
      if (scenario.warmup().length() instanceof IterationLength.Steady steady) {
        err.println(
            "# Warming up until "
                + steady
                + "; continuing after "
                + Durations.format(steady.limit())
                + " at the latest");
      }
    } else if (!scenario.phases().isEmpty()) {
      err.println(
          "# "
              + scenario.phases().size()
              + " phases, "
              + scenario.measurement().length()
              + " in total; per-phase results are printed at the end");
      err.flush();
    }
  }

  private void begin(Scenario scenario, IterationResult.Kind kind, int index) {
    boolean warmup = kind == IterationResult.Kind.WARMUP;
    err.printf(Locale.ROOT, "%s %3d: ", warmup ? "# Warmup Iteration" : "Iteration", index);
    List<Phase> phases = warmup ? List.of() : scenario.phases();
    if (index <= phases.size()) {
      err.print(phases.get(index - 1).label() + ": ");
    }
    err.flush();
    begun = true;
  }

  @Override
  public void iterationEnded(Scenario scenario, IterationResult iteration) {
    if (!begun) {
      begin(scenario, iteration.kind(), iteration.index());
    }
    begun = false;
    err.println(IterationText.of(iteration));
    err.flush();
  }

  @Override
  public void runEnded(Scenario scenario, RunResult run, BenchResult soFar) {
    timeLeft.runEnded(scenario);
    for (Finding finding : run.findings()) {
      if (finding.invalidates()) {
        err.println("# INVALID " + finding.code() + ": " + finding.message());
      }
    }
  }

  @Override
  public void runReplaced(Scenario scenario, ReplacedRun spoiled) {
    timeLeft.runReplaced(scenario);
    err.println("# Replacing this run: " + spoiled.reason().message());
  }
}
