package org.etcdbench.core.capacity;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.workload.Request;

/** Counts the requests of a trial that miss its targets. */
public class TallyWatch implements LoadWatch {
  private final RequestTally tally;

  public TallyWatch(List<Criterion> criteria, Duration longest) {
    this.tally = new RequestTally(criteria, longest);
  }

  RequestTally tally() {
    return tally;
  }

  @Override
  public void due(long dueNs) {
    tally.due(dueNs);
  }

  @Override
  public void made(Operation operation, long dueNs) {
    tally.made(operation, dueNs);
  }

  @Override
  public void ended(String member, Request request, long dueNs, Outcome outcome, long responseNs) {
    tally.ended(request.operation(), dueNs, outcome == Outcome.OK, responseNs);
  }

  @Override
  public void watched(long dueNs, long latencyNs) {
    tally.watched(dueNs, latencyNs);
  }

  @Override
  public List<Slo> tallied() {
    return tally.criteria().stream().map(Criterion::slo).toList();
  }

  @Override
  public ByteBuffer seen() {
    return tally.counts();
  }

  @Override
  public void add(ByteBuffer seen) {
    tally.add(seen);
  }
}
