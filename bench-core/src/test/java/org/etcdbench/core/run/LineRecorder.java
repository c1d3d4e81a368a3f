package org.etcdbench.core.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Scenario;

/** Records each listener event as a line of text, and passes it to a callback. */
public final class LineRecorder implements RunListener {
  private final List<String> lines = new ArrayList<>();
  private final List<BenchResult> measured = new ArrayList<>();
  private final List<BenchResult> results = new ArrayList<>();
  private final List<IntervalRecording> intervals = new ArrayList<>();
  private final Consumer<String> also;

  public LineRecorder() {
    this(line -> {});
  }

  public LineRecorder(Consumer<String> also) {
    this.also = also;
  }

  public List<String> lines() {
    return lines;
  }

  /** Returns the partial results reported before each cleanup. */
  public List<BenchResult> measured() {
    return measured;
  }

  public List<BenchResult> results() {
    return results;
  }

  public List<IntervalRecording> intervals() {
    return intervals;
  }

  private void tell(String line) {
    lines.add(line);
    also.accept(line);
  }

  @Override
  public void generatorWarmup(Duration duration) {
    tell("generator warm-up " + duration.toMillis() + "ms");
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    tell("run " + position + "/" + total + ": m" + scenario.members() + " r" + run);
  }

  @Override
  public void connected(List<String> pinned) {
    tell("connected " + String.join(" ", pinned));
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    tell("started " + kind + " " + index);
  }

  @Override
  public void iterationEnded(Scenario scenario, IterationResult iteration) {
    tell("ended " + iteration.kind() + " " + iteration.index());
  }

  @Override
  public void intervals(
      Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> recorded) {
    intervals.addAll(recorded);
    tell("intervals of run " + run + ", " + iteration.kind() + " " + iteration.index());
  }

  @Override
  public void aftermath(String sentence) {
    tell("aftermath: " + sentence);
  }

  @Override
  public void runWentWrong(Scenario scenario, int run, Cluster cluster) {
    tell("went wrong: m" + scenario.members() + " r" + run);
  }

  @Override
  public void runMeasured(Scenario scenario, RunResult run, BenchResult soFar) {
    measured.add(soFar);
  }

  @Override
  public void runEnded(Scenario scenario, RunResult run, BenchResult soFar) {
    results.add(soFar);
    tell("run ended: m" + scenario.members() + " r" + run.run());
  }
}
