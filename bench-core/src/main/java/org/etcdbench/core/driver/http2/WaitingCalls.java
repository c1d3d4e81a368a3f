package org.etcdbench.core.driver.http2;

import java.util.ArrayDeque;

/**
 * The calls that wait for a stream, oldest first. Unprocessed calls precede those that were never
 * sent. Behind a long queue, they could reach the next connection's limit and be refused again.
 */
final class WaitingCalls {
  private final ArrayDeque<UnaryCall> unprocessed = new ArrayDeque<>(0);
  private final ArrayDeque<UnaryCall> unsent = new ArrayDeque<>();

  boolean isEmpty() {
    return unsent.isEmpty() && unprocessed.isEmpty();
  }

  void add(UnaryCall call) {
    unsent.add(call);
  }

  void addUnprocessed(UnaryCall call) {
    unprocessed.add(call);
  }

  UnaryCall removeFirst() {
    return unprocessed.isEmpty() ? unsent.remove() : unprocessed.remove();
  }

  void remove(UnaryCall call) {
    if (!unprocessed.remove(call)) {
      unsent.remove(call);
    }
  }
}
