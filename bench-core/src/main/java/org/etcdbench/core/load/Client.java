package org.etcdbench.core.load;

import java.lang.invoke.VarHandle;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Requests;

/**
 * A closed-load client, which sends its next request when the previous one completes. That
 * completion time is the next intended start, so no time goes unmeasured. Used by one thread at a
 * time; the driver orders the handoff.
 */
final class Client implements Sender {
  private static final VarHandle IN_FLIGHT = Handles.field(Client.class, "inFlight", boolean.class);

  private final ClosedLoop loop;
  private final Connection connection;
  private final Requests requests;
  private long intendedNs;
  private long sentNs;
  private boolean begun;
  private long endedCount;

  /** Written by the client's current thread, and read by the sampling thread. */
  @SuppressWarnings("UnusedVariable") // accessed through a VarHandle
  private boolean inFlight;

  Client(ClosedLoop loop, Connection connection, Requests requests) {
    this.loop = loop;
    this.connection = connection;
    this.requests = requests;
  }

  /** Starts or resumes sending, unless the load has ended. */
  void start() {
    connection.loop().execute(this::begin);
  }

  private void begin() {
    if (!begun) {
      begun = true;
      loop.begun();
    }
    if (loop.admitsRequest()) {
      intendedNs = loop.nanoTime();
      send();
    } else {
      loop.stopped();
    }
  }

  private void send() {
    Request request = loop.next(requests);
    sentNs = loop.nanoTime();
    IN_FLIGHT.setOpaque(this, true);
    connection.submit(request, this);
  }

  private void markCompleted() {
    IN_FLIGHT.setOpaque(this, false);
    endedCount++;
  }

  /** Whether a request is in flight. Thread-safe. */
  boolean inFlight() {
    return (boolean) IN_FLIGHT.getOpaque(this);
  }

  /** The number of completed requests; approximate when read from another thread. */
  long endedCount() {
    return endedCount;
  }

  @Override
  public long intendedNs() {
    return intendedNs;
  }

  @Override
  public long sentNs() {
    return sentNs;
  }

  @Override
  public void succeeded() {
    long doneNs = loop.nanoTime();
    succeeded(intendedNs, sentNs, doneNs);
  }

  @Override
  public void succeeded(long tookNs) {
    long doneNs = loop.nanoTime();
    succeeded(doneNs - tookNs, doneNs - tookNs, doneNs);
  }

  private void succeeded(long fromNs, long beganNs, long doneNs) {
    markCompleted();
    loop.ended(requests.kind(), Outcome.OK, fromNs, beganNs, doneNs);
    if (loop.admitsRequest()) {
      intendedNs = doneNs;
      send();
    } else {
      loop.stopped();
    }
  }

  @Override
  public void failed(Outcome outcome, String message) {
    long doneNs = loop.nanoTime();
    loop.failed(requests.last(), outcome);
    markCompleted();
    if (loop.ended(requests.kind(), outcome, intendedNs, sentNs, doneNs)) {
      loop.errorText(requests.kind(), message);
    }
    // Pause, because repeated synchronous failures would spin or recurse.
    loop.pause(this);
  }
}
