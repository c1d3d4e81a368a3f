package org.etcdbench.core.load;

import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.ForwardingConnection;
import org.etcdbench.core.load.watch.Watchers;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;

/** Timestamps each written value, so that watchers can measure event latency. */
final class MarkingConnection extends ForwardingConnection {
  private final Watchers watchers;

  MarkingConnection(Connection connection, Watchers watchers) {
    super(connection);
    this.watchers = watchers;
  }

  @Override
  public void submit(Request request, Completion completion) {
    if (request.operation().makesEvent() && completion instanceof Sender sender) {
      long write =
          watchers.mark(request.key(), request.value(), sender.intendedNs(), sender.sentNs());
      super.submit(request, new Marked(watchers, write, sender));
    } else {
      super.submit(request, completion);
    }
  }

  private record Marked(Watchers watchers, long write, Sender sender) implements Completion {
    @Override
    public void succeeded() {
      watchers.written(write);
      sender.succeeded();
    }

    @Override
    public void failed(Outcome outcome, String message) {
      sender.failed(outcome, message);
    }
  }
}
