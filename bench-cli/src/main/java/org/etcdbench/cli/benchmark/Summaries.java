package org.etcdbench.cli.benchmark;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.checks.GeneratorInfluence;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watcher;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.OriginalLayout;
import org.etcdbench.imports.benchmark.Subcommand;

/** Prints each run in the original's layout as soon as it is measured, before the cleanup. */
final class Summaries implements RunListener {
  private final Layout layout;
  private final Consumer<String> out;
  private final Consumer<String> warnings;
  private final Map<Scenario, NavigableMap<Long, Latency>> samples = new HashMap<>();

  /** The flags that affect the output. */
  record Layout(
      Subcommand subcommand,
      Consistency consistency,
      boolean precise,
      boolean sample,
      boolean hash) {
    public static Layout of(Arguments arguments) {
      return new Layout(
          arguments.subcommand(),
          RangeFlags.consistency(arguments),
          arguments.isSet(Flag.PRECISE),
          arguments.isSet(Flag.SAMPLE),
          arguments.isSet(Flag.CHECK_HASHKV));
    }
  }

  Summaries(Layout layout, Consumer<String> out, Consumer<String> warnings) {
    this.layout = layout;
    this.out = out;
    this.warnings = warnings;
  }

  /**
   * The row of events that stands for the watchers: that of all, of the median one, or of the last
   * of one or two.
   */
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

  /**
   * The row of one kind of request, such as the reads of {@code txn-mixed}; empty if there were
   * none.
   */
  static Optional<ScenarioResult> part(BenchResult result, Operation operation) {
    return result.scenarios().stream()
        .filter(row -> row.scenario().operation() == operation && row.requests() > 0)
        .findFirst();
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
    out.accept(
        switch (layout.subcommand()) {
          case PUT, TXN_PUT -> report(scenario, run) + "\n";
          case RANGE -> consistency() + report(scenario, run);
          case TXN_MIXED ->
              consistency()
                  + half("Read", Operation.LIST, soFar)
                  + half("Write", Operation.PUT, soFar);
          case WATCH_LATENCY ->
              "\nPut summary:\n"
                  + report(scenario, run)
                  + eventReport("\nWatch events summary:\n", soFar);
          case WATCH ->
              creationReport(soFar) + eventReport("Watch events received summary:\n", soFar);
          default -> report(scenario, run);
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

  private String consistency() {
    return "bench with " + layout.consistency().label() + " range\n";
  }

  /** Like the original, prints the heading even if there was no such request. */
  private String half(String name, Operation operation, BenchResult soFar) {
    Optional<ScenarioResult> row = part(soFar, operation);
    return "Total "
        + name
        + " Ops: "
        + row.stream()
            .flatMap(one -> latestRun(one).measured().stream())
            .mapToLong(IterationResult::requests)
            .sum()
        + "\nDetails:"
        + row.map(one -> report(one.scenario(), latestRun(one))).orElse("")
        + "\n";
  }

  private static RunResult latestRun(ScenarioResult row) {
    return row.runs().get(row.runs().size() - 1);
  }

  private String creationReport(BenchResult soFar) {
    return part(soFar, Operation.CREATE_WATCH)
        .map(row -> "Watch creation summary:\n" + report(row.scenario(), latestRun(row)))
        .orElse("");
  }

  private String eventReport(String heading, BenchResult soFar) {
    return events(soFar).stream()
        .map(row -> heading + report(row.scenario(), latestRun(row)))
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
