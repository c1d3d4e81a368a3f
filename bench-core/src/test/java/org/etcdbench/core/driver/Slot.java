package org.etcdbench.core.driver;

import java.util.concurrent.CountDownLatch;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/** Repeats one request sequentially, like a closed-load client. */
final class Slot implements Completion {
  private final Connection connection;
  private final Request request;
  private final CountDownLatch done;
  private int left;
  private volatile @Nullable String failure;

  /** Creates a slot that sends the request {@code times} times, then counts down {@code done}. */
  Slot(Connection connection, Request request, int times, CountDownLatch done) {
    this.connection = connection;
    this.request = request;
    this.left = times;
    this.done = done;
  }

  void start() {
    connection.loop().execute(() -> connection.submit(request, this));
  }

  @Override
  public void succeeded() {
    if (--left > 0) {
      connection.submit(request, this);
    } else {
      done.countDown();
    }
  }

  @Override
  public void failed(Outcome outcome, String message) {
    failure = outcome + ": " + message;
    done.countDown();
  }

  /** The failure that stopped the slot early, or null. */
  @Nullable String failure() {
    return failure;
  }
}
