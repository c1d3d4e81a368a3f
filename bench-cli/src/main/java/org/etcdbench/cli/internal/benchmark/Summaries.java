package org.etcdbench.cli.internal.benchmark;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.etcdbench.core.record.IntervalRecording;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watcher;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.verdict.GeneratorInfluence;
import org.etcdbench.report.internal.benchmark.Flag;
import org.etcdbench.report.internal.benchmark.OriginalLayout;
import org.etcdbench.report.internal.benchmark.Subcommand;

/** Prints each run in the original's layout as soon as it is measured, before the cleanup. */
public final class Summaries implements RunListener {
  private final Layout layout;
  private final Consumer<String> out;
  private final Consumer<String> warnings;
  private final Map<Scenario, NavigableMap<Long, Latency>> samples = new HashMap<>();

  /** The flags that affect the output. */
  public record Layout(Subcommand subcommand, boolean precise, boolean sample, boolean hash) {
    public static Layout of(Arguments arguments) {
      return new Layout(
          arguments.subcommand(),
          arguments.isSet(Flag.PRECISE),
          arguments.isSet(Flag.SAMPLE),
          arguments.isSet(Flag.CHECK_HASHKV));
    }
  }

  public Summaries(Layout layout, Consumer<String> out, Consumer<String> warnings) {
    this.layout = layout;
    this.out = out;
    this.warnings = warnings;
  }

  /** The row of events that stands for the watchers: the median one, or the last of one or two. */
  static List<ScenarioResult> events(BenchResult result) {
    return result.scenarios().stream()
        .filter(
            row ->
                row.scenario()
                    .watched()
                    .map(Watching::watcher)
                    .filter(watcher -> watcher != Watcher.FIRST)
                    .isPresent())
        .limit(1)
        .toList();
  }

  @Override
  public void intervals(
      Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> intervals) {
    if (layout.sample()) {
      NavigableMap<Long, Latency> bySecond = new TreeMap<>();
      intervals.stream()
          .filter(interval -> interval.outcome() == Outcome.OK)
          .forEach(interval -> bySecond.put(interval.second(), interval.response()));
      samples.put(scenario, bySecond);
    }
  }

  @Override
  public void runMeasured(Scenario scenario, RunResult run, BenchResult soFar) {
    if (run.measured().isEmpty()) {
      return;
    }
    String report = report(scenario, run);
    out.accept(
        switch (layout.subcommand()) {
          case PUT, TXN_PUT -> report + "\n";
          case RANGE ->
              "bench with "
                  + scenario.readConsistency().orElseThrow().label()
                  + " range\n"
                  + report;
          case WATCH_LATENCY -> "\nPut summary:\n" + report + eventReport(soFar);
          default -> report;
        });
    if (layout.hash()) {
      OriginalLayout.hash(run.after())
          .ifPresentOrElse(
              out,
              () ->
                  warnings.accept(
                      "--check-hashkv has no hash to print: " + run.after().notHashed()));
    }
  }

  private String eventReport(BenchResult soFar) {
    return events(soFar).stream()
        .map(
            row ->
                "\nWatch events summary:\n"
                    + report(row.scenario(), row.runs().get(row.runs().size() - 1)))
        .findFirst()
        .orElse("");
  }

  private String report(Scenario scenario, RunResult run) {
    return run.measured().stream()
        .map(
            iteration ->
                new OriginalLayout(layout.precise())
                    .report(
                        iteration, samples.getOrDefault(scenario, Collections.emptyNavigableMap())))
        .findFirst()
        .map(text -> text + upperBounds(scenario, run))
        .orElse("");
  }

  private static String upperBounds(Scenario scenario, RunResult run) {
    List<Double> printed = OriginalLayout.printedPercentiles(run.ok());
    return OriginalLayout.upperBounds(
        GeneratorInfluence.raisesMean(scenario, run),
        GeneratorInfluence.raisedPercentiles(scenario, run, printed));
  }
}
