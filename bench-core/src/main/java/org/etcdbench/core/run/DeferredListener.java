package org.etcdbench.core.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects the events of a run on another thread, so that listeners see one run after the other, on
 * one thread. Only individual requests, for live metrics, and the progress of a prefill are passed
 * on at once.
 */
public final class DeferredListener extends ForwardingListener {
  private final List<Runnable> events = new ArrayList<>();

  public DeferredListener(RunListener target) {
    super(target);
  }

  /** Passes the events on, after the run's thread has ended. */
  public void replay() {
    events.forEach(Runnable::run);
    events.clear();
  }

  @Override
  void forward(Consumer<RunListener> event) {
    events.add(() -> super.forward(event));
  }

  @Override
  public void prefilling(long doneBytes, long totalBytes) {
    super.forward(to -> to.prefilling(doneBytes, totalBytes));
  }
}
