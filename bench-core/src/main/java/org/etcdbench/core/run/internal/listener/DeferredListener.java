package org.etcdbench.core.run.internal.listener;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.record.IntervalRecording;
import org.etcdbench.core.record.RequestListener;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;

/**
 * Collects the events of a run on another thread, so that listeners see one run after the other, on
 * one thread. Only individual requests, for live metrics, and the progress of a prefill are passed
 * on at once.
 */
public final class DeferredListener implements RunListener {

  private final RunListener target;
  private final List<Runnable> events = new ArrayList<>();

  public DeferredListener(RunListener target) {
    this.target = target;
  }

  /** Passes the events on, after the run's thread has ended. */
  public void replay() {
    events.forEach(Runnable::run);
    events.clear();
  }

  @Override
  public RequestListener requests(Scenario scenario, IterationResult.Kind kind) {
    return target.requests(scenario, kind);
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    events.add(() -> target.runStarted(scenario, run, position, total));
  }

  @Override
  public void connected(List<String> pinned) {
    events.add(() -> target.connected(pinned));
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    events.add(() -> target.iterationStarted(scenario, kind, index));
  }

  @Override
  public void iterationEnded(Scenario scenario, IterationResult iteration) {
    events.add(() -> target.iterationEnded(scenario, iteration));
  }

  @Override
  public void intervals(
      Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> intervals) {
    events.add(() -> target.intervals(scenario, run, iteration, intervals));
  }

  @Override
  public void observed(Scenario scenario, int run, List<SeriesPoint> points) {
    events.add(() -> target.observed(scenario, run, points));
  }

  @Override
  public void otherClients(String waited) {
    events.add(() -> target.otherClients(waited));
  }

  @Override
  public void runWentWrong(Scenario scenario, int run, Cluster cluster) {
    events.add(() -> target.runWentWrong(scenario, run, cluster));
  }

  @Override
  public void prefilling(long doneBytes, long totalBytes) {
    target.prefilling(doneBytes, totalBytes);
  }
}
