package org.etcdbench.core.run;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.scenario.Scenario;

/** Passes every event on to another listener. Subclasses change some of them. */
abstract class ForwardingListener implements RunListener {
  private final RunListener target;

  ForwardingListener(RunListener target) {
    this.target = target;
  }

  /** Delivers an event. Every method except {@link #requests} calls this one. */
  void forward(Consumer<RunListener> event) {
    event.accept(target);
  }

  @Override
  public void generatorWarmup(Duration duration) {
    forward(to -> to.generatorWarmup(duration));
  }

  @Override
  public void codeWarmup(Duration limit) {
    forward(to -> to.codeWarmup(limit));
  }

  @Override
  public void codeWarmupProgress(Scenario test, Duration elapsed, double compilationPct) {
    forward(to -> to.codeWarmupProgress(test, elapsed, compilationPct));
  }

  @Override
  public void simultaneousRuns(List<Scenario> scenarios) {
    forward(to -> to.simultaneousRuns(scenarios));
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    forward(to -> to.runStarted(scenario, run, position, total));
  }

  @Override
  public void oneCpuRunStarted(Scenario scenario, int run, int position, int total) {
    forward(to -> to.oneCpuRunStarted(scenario, run, position, total));
  }

  @Override
  public void firstOneCpuRunsEnded(BenchResult extraRuns) {
    forward(to -> to.firstOneCpuRunsEnded(extraRuns));
  }

  @Override
  public void clusterReady(Cluster cluster) {
    forward(to -> to.clusterReady(cluster));
  }

  @Override
  public void connected(List<String> pinned) {
    forward(to -> to.connected(pinned));
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    forward(to -> to.iterationStarted(scenario, kind, index));
  }

  @Override
  public void iterationEnded(Scenario scenario, IterationResult iteration) {
    forward(to -> to.iterationEnded(scenario, iteration));
  }

  @Override
  public void intervals(
      Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> intervals) {
    forward(to -> to.intervals(scenario, run, iteration, intervals));
  }

  @Override
  public void observed(Scenario scenario, int run, List<SeriesPoint> points) {
    forward(to -> to.observed(scenario, run, points));
  }

  @Override
  public void otherClients(String waited) {
    forward(to -> to.otherClients(waited));
  }

  @Override
  public void aftermath(String sentence) {
    forward(to -> to.aftermath(sentence));
  }

  @Override
  public void runWentWrong(Scenario scenario, int run, Cluster cluster) {
    forward(to -> to.runWentWrong(scenario, run, cluster));
  }

  @Override
  public void runProgressed(
      Scenario scenario, int run, List<SeriesPoint> points, BenchResult soFar) {
    forward(to -> to.runProgressed(scenario, run, points, soFar));
  }

  @Override
  public void runMeasured(Scenario scenario, RunResult run, BenchResult soFar) {
    forward(to -> to.runMeasured(scenario, run, soFar));
  }

  @Override
  public void runEnded(Scenario scenario, RunResult run, BenchResult soFar) {
    forward(to -> to.runEnded(scenario, run, soFar));
  }

  @Override
  public void repetitionEnded(int repetition, BenchResult soFar) {
    forward(to -> to.repetitionEnded(repetition, soFar));
  }

  @Override
  public RequestListener requests(Scenario scenario, IterationResult.Kind kind) {
    return target.requests(scenario, kind);
  }

  @Override
  public void prefilling(long doneBytes, long totalBytes) {
    forward(to -> to.prefilling(doneBytes, totalBytes));
  }

  @Override
  public void runReplaced(Scenario scenario, ReplacedRun spoiled) {
    forward(to -> to.runReplaced(scenario, spoiled));
  }
}
