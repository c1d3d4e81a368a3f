package org.etcdbench.core.run;

import java.util.function.Consumer;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.scenario.Scenario;

/** Forwards each event to two listeners, in order. */
final class CompositeRunListener extends ForwardingListener {
  private final RunListener second;

  CompositeRunListener(RunListener first, RunListener second) {
    super(first);
    this.second = second;
  }

  @Override
  void forward(Consumer<RunListener> event) {
    super.forward(event);
    event.accept(second);
  }

  @Override
  public RequestListener requests(Scenario scenario, IterationResult.Kind kind) {
    return super.requests(scenario, kind).and(second.requests(scenario, kind));
  }
}
