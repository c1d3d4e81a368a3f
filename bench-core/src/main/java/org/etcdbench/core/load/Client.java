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
  private final ClientTally tally;
  private long sentNs;
  private long endedCount;

  /** Written by the client's current thread, and read by the sampling thread. */
  @SuppressWarnings("UnusedVariable") // accessed through a VarHandle
  private boolean inFlight;

  Client(ClosedLoop loop, Connection connection, Requests requests, ClientTally tally) {
    this.loop = loop;
    this.connection = connection;
    this.requests = requests;
    this.tally = tally;
  }

  /** Starts or resumes sending, unless the load has ended. */
  void start() {
    connection.loop().execute(this::begin);
  }

  private void begin() {
    send(loop.nanoTime());
  }

  private void send(long intendedNs) {
    if (!tally.admits(intendedNs)) {
      loop.stopped();
      return;
    }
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

  ClientTally tally() {
    return tally;
  }

  @Override
  public long intendedNs() {
    return tally.startNs();
  }

  @Override
  public long sentNs() {
    return sentNs;
  }

  @Override
  public void succeeded() {
    long doneNs = loop.nanoTime();
    succeeded(doneNs, doneNs - intendedNs(), doneNs - sentNs);
  }

  @Override
  public void succeeded(long tookNs) {
    succeeded(loop.nanoTime(), tookNs, tookNs);
  }

  private void succeeded(long doneNs, long responseNs, long serviceNs) {
    markCompleted();
    if (tally.succeeded(requests.kind(), doneNs, responseNs, serviceNs)) {
      loop.record(requests.kind(), Outcome.OK, tally.member(), intendedNs(), responseNs, serviceNs);
    }
    send(doneNs);
  }

  @Override
  public void failed(Outcome outcome, String message) {
    long doneNs = loop.nanoTime();
    loop.failed(requests.last(), outcome);
    boolean recorded = tally.failed(requests.kind(), doneNs);
    markCompleted();
    if (recorded) {
      loop.record(
          requests.kind(),
          outcome,
          tally.member(),
          intendedNs(),
          doneNs - intendedNs(),
          doneNs - sentNs);
      loop.errorText(requests.kind(), message);
    }
    // Pause, because repeated synchronous failures would spin or recurse.
    loop.pause(this);
  }
}
