package org.etcdbench.cli.run;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;

/** Reports each step of a benchmark, in the manner of JMH. */
final class Progress implements RunListener {
  private final Messages messages;
  private final PrintWriter err;
  private final Plan plan;
  private final RunTally tally;
  private boolean begun;

  Progress(Messages messages, RunTally tally) {
    this.messages = messages;
    this.err = messages.err();
    this.plan = tally.plan();
    this.tally = tally;
  }

  @Override
  public void generatorWarmup(Duration duration) {
    // each driver warms up for the full duration
    int drivers = plan.drivers().size();
    String each = drivers == 1 ? "" : " for each of " + drivers + " drivers";
    String where = tally.existing() ? "; no requests are sent to the cluster" : "";
    String length =
        plan.warmUntilSteady()
            ? " until steady, at most " + Units.clock(duration)
            : ", " + Units.clock(duration);
    messages.progress("Warming up the generator" + length + each + where);
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    start(scenario, run, false);
  }

  @Override
  public void oneCpuRunStarted(Scenario scenario, int run, int position, int total) {
    start(scenario, run, true);
  }

  private void start(Scenario scenario, int run, boolean oneCpu) {
    begun = false;
    err.println();
    err.printf(
        Locale.ROOT,
        "# Run progress: %.2f%% complete, ETA %s%n",
        100.0 * (tally.position() - 1) / tally.total(),
        Units.clock(tally.eta()));
    messages.progress("Benchmark: etcd." + scenario.operation().label());
    messages.progress("Parameters: (" + parameters(scenario) + ")");
    messages.progress(
        "Run: "
            + run
            + " of "
            + tally.repetitions()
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
    messages.progress("Connections: " + String.join(", ", pinned));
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
    messages.progress("Other clients: " + waited);
  }

  @Override
  public void aftermath(String sentence) {
    messages.notice(sentence);
  }

  /** Announces a steady-state warm-up or a phased measurement before its first iteration. */
  private void announce(Scenario scenario, IterationResult.Kind kind, int index) {
    if (index > 1) {
      return;
    }
    if (kind == IterationResult.Kind.WARMUP) {
      if (scenario.warmup().length() instanceof IterationLength.Steady steady) {
        messages.progress(
            "Warming up until "
                + steady
                + "; continuing after "
                + Durations.format(steady.limit())
                + " at the latest");
      }
    } else if (!scenario.phases().isEmpty()) {
      messages.progress(
          scenario.phases().size()
              + " phases, "
              + scenario.measurement().length()
              + " in total; per-phase results are printed at the end");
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
    for (Finding finding : run.findings()) {
      if (finding.invalidates()) {
        messages.notice("INVALID " + finding.code() + ": " + finding.message());
      }
    }
  }

  @Override
  public void runReplaced(Scenario scenario, ReplacedRun spoiled) {
    messages.progress("Replacing this run: " + spoiled.reason().message());
  }
}
