package org.etcdbench.runner;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.cluster.metrics.MemberFiles;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;

/** Refuses a plan with more connections than an existing member's open-file limit allows. */
record MemberConnectionCheck(ExistingMembers cluster, MemberPages pages) {
  /** The status requests have already shown that a member accepts a few connections. */
  private static final int FEW_CONNECTIONS = 4;

  void require(Plan plan) throws InterruptedException {
    for (int member = 0; member < cluster.urls().size(); member++) {
      long needed = peakConnections(plan, member);
      Optional<MemberFiles> files = needed > FEW_CONNECTIONS ? files(member) : Optional.empty();
      if (files.isPresent() && needed > files.get().freeConnections()) {
        throw new RunRefusedException(
            needed
                + " connections to member "
                + cluster.names().get(member)
                + " exceed what its limit of "
                + files.get().limit()
                + " open files allows (at most "
                + files.get().freeConnections()
                + ", shared with other clients); use fewer connections, or raise the member's limit (ulimit -n, or LimitNOFILE in systemd)");
      }
    }
  }

  private long peakConnections(Plan plan, int member) {
    return plan.scenarios().stream()
        .filter(test -> !test.custom() && targets(test, member))
        .mapToLong(test -> connectionsPerMember(plan, test))
        .max()
        .orElse(0);
  }

  private long connectionsPerMember(Plan plan, Scenario test) {
    long members =
        IntStream.range(0, cluster.urls().size()).filter(member -> targets(test, member)).count();
    return Math.round(LoadFootprint.of(plan.with(List.of(test))).peak().connections()) / members;
  }

  private boolean targets(Scenario test, int member) {
    MemberStatus status = cluster.statuses().get(member);
    return Target.selects(
        test.target(), cluster.names().get(member), status.leader(), status.learner());
  }

  private Optional<MemberFiles> files(int member) throws InterruptedException {
    return cluster.lifetime(pages, member).flatMap(MemberFiles::of);
  }
}
