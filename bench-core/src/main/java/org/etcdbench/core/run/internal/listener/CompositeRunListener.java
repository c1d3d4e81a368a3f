package org.etcdbench.core.run.internal.listener;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.record.IntervalRecording;
import org.etcdbench.core.record.RequestListener;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;

/** Forwards each event to two listeners, in order. */
public record CompositeRunListener(RunListener first, RunListener second) implements RunListener {
  @Override
  public void generatorWarmup(Duration duration) {
    first.generatorWarmup(duration);
    second.generatorWarmup(duration);
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    first.runStarted(scenario, run, position, total);
    second.runStarted(scenario, run, position, total);
  }

  @Override
  public void connected(List<String> pinned) {
    first.connected(pinned);
    second.connected(pinned);
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    first.iterationStarted(scenario, kind, index);
    second.iterationStarted(scenario, kind, index);
  }

  @Override
  public void iterationEnded(Scenario scenario, IterationResult iteration) {
    first.iterationEnded(scenario, iteration);
    second.iterationEnded(scenario, iteration);
  }

  @Override
  public void intervals(
      Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> intervals) {
    first.intervals(scenario, run, iteration, intervals);
    second.intervals(scenario, run, iteration, intervals);
  }

  @Override
  public void observed(Scenario scenario, int run, List<SeriesPoint> points) {
    first.observed(scenario, run, points);
    second.observed(scenario, run, points);
  }

  @Override
  public void otherClients(String waited) {
    first.otherClients(waited);
    second.otherClients(waited);
  }

  @Override
  public void aftermath(String sentence) {
    first.aftermath(sentence);
    second.aftermath(sentence);
  }

  @Override
  public void runWentWrong(Scenario scenario, int run, Cluster cluster) {
    first.runWentWrong(scenario, run, cluster);
    second.runWentWrong(scenario, run, cluster);
  }

  @Override
  public void runMeasured(Scenario scenario, RunResult run, BenchResult soFar) {
    first.runMeasured(scenario, run, soFar);
    second.runMeasured(scenario, run, soFar);
  }

  @Override
  public void runEnded(Scenario scenario, RunResult run, BenchResult soFar) {
    first.runEnded(scenario, run, soFar);
    second.runEnded(scenario, run, soFar);
  }

  @Override
  public void repetitionEnded(int repetition, BenchResult soFar) {
    first.repetitionEnded(repetition, soFar);
    second.repetitionEnded(repetition, soFar);
  }

  @Override
  public RequestListener requests(Scenario scenario, IterationResult.Kind kind) {
    return first.requests(scenario, kind).and(second.requests(scenario, kind));
  }

  @Override
  public void prefilling(long doneBytes, long totalBytes) {
    first.prefilling(doneBytes, totalBytes);
    second.prefilling(doneBytes, totalBytes);
  }

  @Override
  public void runReplaced(Scenario scenario, ReplacedRun spoiled) {
    first.runReplaced(scenario, spoiled);
    second.runReplaced(scenario, spoiled);
  }
}
