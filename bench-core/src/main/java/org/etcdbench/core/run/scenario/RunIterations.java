package org.etcdbench.core.run.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.IterationResult.Kind;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.load.LoadSeries;
import org.etcdbench.core.run.load.WatchCreations;
import org.etcdbench.core.run.scenario.IterationSequence.Step;
import org.etcdbench.core.scenario.Scenario;

/** Collects the finished iterations of one run, and passes them to its listener and its series. */
final class RunIterations {
  private final Scenario scenario;
  private final int run;
  private final RunListener listener;
  private final RunSeries series;
  private final Consumer<Finding> findings;
  private final List<Scenario> parts;
  private final List<IterationResult> whole = new ArrayList<>();
  private final List<List<IterationResult>> ofParts = new ArrayList<>();

  RunIterations(
      Scenario scenario,
      int run,
      RunListener listener,
      RunSeries series,
      Consumer<Finding> findings) {
    this.scenario = scenario;
    this.run = run;
    this.listener = listener;
    this.series = series;
    this.findings = findings;
    this.parts = scenario.parts();
    parts.forEach(part -> ofParts.add(new ArrayList<>()));
  }

  /** The iterations of the whole load so far. */
  List<IterationResult> whole() {
    return whole;
  }

  /** The iterations of each part of the load so far. */
  List<List<IterationResult>> parts() {
    return ofParts;
  }

  /**
   * Adds the windows of a step, and returns the last. A warm-up has only one.
   *
   * @param byMember whether to keep the latency of each member
   */
  LoopResult add(Step step, List<LoopResult> windows, Compactions compactions, boolean byMember) {
    if (step.kind() == Kind.WARMUP) {
      addWindow(Kind.WARMUP, step.index(), SteadyPart.whole(windows.get(0)), compactions, false);
      return windows.get(0);
    }
    for (int i = 0; i < windows.size(); i++) {
      int index = step.index() + i;
      addWindow(step.kind(), index, steadyPart(index, windows.get(i)), compactions, byMember);
    }
    return windows.get(windows.size() - 1);
  }

  /** Watch creations have the last row, which no loop fills. */
  void addCreations(WatchCreations creations) {
    int last = parts.size() - 1;
    ofParts.get(last).add(creations.iteration());
    listener.intervals(parts.get(last), run, creations.iteration(), creations.intervals());
  }

  /** Trims an unsteady start, except for phased loads, mass lease expiry and stopped loads. */
  private SteadyPart steadyPart(int index, LoopResult result) {
    boolean even = scenario.phases().isEmpty() && !scenario.operation().endsLeasesAtOnce();
    boolean asked = even && result.stopped().isEmpty();
    return IterationSequence.rule(scenario)
        .filter(rule -> asked)
        .map(rule -> SteadyPart.of(result, index, rule))
        .orElseGet(() -> SteadyPart.whole(result));
  }

  private void addWindow(
      Kind kind, int index, SteadyPart part, Compactions compactions, boolean byMember) {
    LoopResult result = part.result();
    part.unsteady().ifPresent(findings);
    LoopResult.Part all = new LoopResult.Part(result.recording(), result.generator(), null);
    IterationResult iteration = iteration(kind, index, part, all, byMember);
    whole.add(iteration);
    listener.iterationEnded(scenario, iteration);
    if (kind == Kind.MEASUREMENT) {
      series.measured(
          compactions.markedIn(
              LoadSeries.of(iteration, result.recording().intervals()), iteration));
      listener.intervals(scenario, run, iteration, result.recording().intervals());
    }
    for (int i = 0; i < result.parts().size(); i++) {
      LoopResult.Part one = result.parts().get(i);
      IterationResult ofPart = iteration(kind, index, part, one, byMember);
      ofParts.get(i).add(ofPart);
      if (kind == Kind.MEASUREMENT) {
        listener.intervals(parts.get(i), run, ofPart, one.recording().intervals());
      }
    }
  }

  private IterationResult iteration(
      Kind kind, int index, SteadyPart steady, LoopResult.Part part, boolean byMember) {
    long windowNs = Objects.requireNonNullElse(part.windowNs(), steady.result().windowNs());
    return new IterationResult(
        kind,
        index,
        steady.result().startedAt(),
        windowNs,
        part.recording().outcomes(),
        part.recording().errorTexts(),
        steady.trimmedNs(),
        part.generator(),
        kind == Kind.MEASUREMENT && ThroughputSlices.applyTo(scenario)
            ? ThroughputSlices.okPerSec(part.recording().intervals(), steady.result().windowNs())
            : null,
        byMember ? part.recording().okByMember() : null);
  }
}
