package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.Pairing;

/** The checks that apply to every kind of experiment. */
record CommonChecks(RunOptions options, Optional<ExistingMembers> existing) {

  /** Refuses an experiment that cannot run, or adds the warnings of the checks. */
  Planned apply(Planned planned) throws InterruptedException {
    Job first = planned.jobs().get(0);
    Plan plan = first.plan();
    if (first.startsMembers() && first.site().onThisMachine() && !options.allowOtherEtcd()) {
      OtherEtcdCheck.require(options.environment());
    }
    List<String> warnings = new ArrayList<>(planned.warnings());
    SystemCheck.here().check(first).ifPresent(warnings::add);
    for (Job job : planned.jobs()) {
      ResourceCheck.of(job, options.environment()).require(job.plan());
      DatabaseSpaceCheck.of(job, options.environment()).require(job.plan());
    }
    if (existing.isPresent()) {
      requireCompactionAllowed(existing.get(), plan);
      new ReachableTargets(existing.get()).require(plan, options.invocation());
    }
    MemoryCheck.checkHere(planned.jobs(), options).ifPresent(warnings::add);
    if (plan.machine().pairing() == Pairing.SIDE_BY_SIDE && !first.sideBySide()) {
      warnings.add(
          "pairing: side-by-side applies only to a comparison on local members, such as --etcd OLD,NEW; the tests run one after the other");
    }
    if (existing.isPresent() && !planned.notice().isEmpty()) {
      warnings.addAll(checkMembers(existing.get(), plan));
    }
    return planned.withWarnings(warnings);
  }

  private List<String> checkMembers(ExistingMembers cluster, Plan plan)
      throws InterruptedException {
    MemberPages pages = cluster.pages(plan);
    List<String> warnings = new ArrayList<>(pages.warnings());
    new MemberConnectionCheck(cluster, pages).require(plan);
    new ReachableTargets(cluster).warning(options.profile()).ifPresent(warnings::add);
    List<String> unknown = cluster.withUnknownQuota(pages);
    if (!unknown.isEmpty() && ExistingRanges.readOnlyKey(plan).isEmpty()) {
      warnings.add(LoadNotice.unknownQuota(unknown));
    }
    return warnings;
  }

  private static void requireCompactionAllowed(ExistingMembers cluster, Plan plan) {
    if (plan.scenarios().stream().anyMatch(test -> test.compaction() != null)
        && !cluster.safety().allowed().contains(Allowance.COMPACT)) {
      throw new RunRefusedException(
          "compact-interval removes the history of all keys, so other clients' watches and reads of older revisions can fail; add "
              + Allowance.COMPACT.option()
              + " to accept that");
    }
  }
}
