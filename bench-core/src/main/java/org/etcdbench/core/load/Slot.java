package org.etcdbench.core.load;

import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Requests;
import org.jspecify.annotations.Nullable;

/**
 * A reusable holder for one request of an open load. The driver owns it while the request is in
 * flight, and its lane otherwise.
 */
final class Slot implements Sender {
  private final Lane lane;
  private final Requests requests;
  long intendedNs;
  long sentNs;
  long doneNs;
  boolean succeeded;

  /** The next entry in the lane's stack of completed slots. */
  @Nullable Slot nextDone;

  Slot(Lane lane, Requests requests) {
    this.lane = lane;
    this.requests = requests;
  }

  Requests requests() {
    return requests;
  }

  String member() {
    return lane.member();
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
    doneNs = lane.nanoTime();
    end(Outcome.OK, null);
  }

  @Override
  public void succeeded(long tookNs) {
    doneNs = sentNs + tookNs;
    end(Outcome.OK, null);
  }

  @Override
  public void failed(Outcome outcome, String message) {
    doneNs = lane.nanoTime();
    end(outcome, message);
  }

  private void end(Outcome outcome, @Nullable String message) {
    succeeded = outcome == Outcome.OK;
    lane.ended(this, outcome, message);
  }
}
