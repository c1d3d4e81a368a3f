package org.etcdbench.core.capacity;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.capacity.TrialRule.Decision;
import org.etcdbench.core.load.StopReason;
import org.jspecify.annotations.Nullable;

/** Stops a trial's load as soon as its outcome is decided. */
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
   * Returns the result of the finished trial.
   *
   * @param fellBehind whether the load was not served, which fails the trial whatever its targets
   */
  Trial trial(boolean fellBehind) {
    boolean overloaded = fellBehind || aborted();
    return new Trial(proposal.perSec(), overloaded, tally().finalLateness(seenNs), null);
  }

  /** Whether the load was stopped because most of its requests were late. */
  boolean aborted() {
    return decision != null && decision.overloaded();
  }
}
