package org.etcdbench.core.run;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.capacity.Criterion;
import org.etcdbench.core.capacity.Proposal;
import org.etcdbench.core.capacity.Trial;
import org.etcdbench.core.capacity.TrialRule;
import org.etcdbench.core.capacity.TrialRule.Decision;
import org.etcdbench.core.load.StopReason;
import org.jspecify.annotations.Nullable;

/** Ends the load of a trial as soon as it has shown what it was to show. */
final class TrialWatch extends TallyWatch {
  private final Proposal proposal;

  private final TrialRule rule;
  private @Nullable Decision decision;
  private long seenNs;

  TrialWatch(Proposal proposal, List<Criterion> criteria) {
    super(criteria, proposal.longest());
    this.proposal = proposal;
    this.rule = new TrialRule(proposal.atLeast());
  }

  @Override
  public Optional<StopReason> reasonToStop(long nowNs) {
    seenNs = nowNs;
    Optional<Decision> decided = rule.decide(tally(), nowNs);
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
    return new Trial(proposal.perSec(), overloaded, tally().lateness(seenNs), null);
  }
}
