package org.etcdbench.core.run;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.capacity.Criterion;
import org.etcdbench.core.capacity.Proposal;
import org.etcdbench.core.capacity.RequestTally;
import org.etcdbench.core.capacity.Trial;
import org.etcdbench.core.capacity.TrialRule;
import org.etcdbench.core.capacity.TrialRule.Decision;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/** Ends the load of a trial as soon as it has shown what it was to show. */
final class TrialWatch implements LoadWatch {
  private final Proposal proposal;
  private final RequestTally tally;
  private final TrialRule rule;
  private @Nullable Decision decision;
  private long seenNs;

  TrialWatch(Proposal proposal, List<Criterion> criteria) {
    this.proposal = proposal;
    this.tally = new RequestTally(criteria, proposal.longest());
    this.rule = new TrialRule(proposal.atLeast());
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
  public Optional<StopReason> reasonToStop(long nowNs) {
    seenNs = nowNs;
    Optional<Decision> decided = rule.decide(tally, nowNs);
    decided.ifPresent(it -> decision = it);
    return decided.map(it -> new StopReason(StopReason.Kind.DECIDED, it.verdict().name()));
  }

  /**
   * What the load has shown, when it is over.
   *
   * @param fellBehind whether the load was stopped since too much was due and not sent
   */
  Trial trial(boolean fellBehind) {
    boolean overloaded = fellBehind || (decision != null && decision.overloaded());
    return new Trial(proposal.perSec(), overloaded, tally.lateness(seenNs));
  }
}
