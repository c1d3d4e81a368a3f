package org.etcdbench.runner;

import java.util.Collections;
import java.util.List;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.WhatIf;

/**
 * Counts the local members that run during a test. The exact number depends on the CPU limits that
 * turn out to be available, so there are two bounds.
 *
 * @param demand the job's CPU demand, kept here because computing it visits every test
 * @param variants the number of compared configurations, including this job's
 * @param cpus the CPUs of this machine
 * @param alone whether this is the only worker
 */
record MembersAtOnce(Job job, CpuDemand demand, int variants, int cpus, boolean alone) {
  /** So many members can have simultaneous quotas even on one CPU. */
  private static final int ALWAYS_TOGETHER = 12;

  MembersAtOnce(Job job, int variants, int cpus, boolean alone) {
    this(job, job.cpuDemand(), variants, cpus, alone);
  }

  int atLeast(Scenario test) {
    return test.saturates() && sizesRunTogether()
        ? demand.total()
        : test.members() * sideBySide(test);
  }

  int atMost(Scenario test) {
    return clustersAtMost(test).stream().mapToInt(Integer::intValue).sum();
  }

  /** The sizes of the clusters that may be under load at the same time. */
  List<Integer> clustersAtMost(Scenario test) {
    return test.saturates() && sizesMayRunTogether()
        ? demand.sizes()
        : Collections.nCopies(sideBySide(test), demand.largest());
  }

  private int sideBySide(Scenario test) {
    return test.saturates() && job.sideBySide() ? variants : 1;
  }

  private boolean sizesMayRunTogether() {
    return demand.pairing() == Pairing.SIMULTANEOUS && demand.asked() != CpuShare.Rule.SHARED;
  }

  /**
   * Whether they do so under a quota, and also without one, in the extra runs on one CPU. On
   * dedicated CPUs, only a plan with {@code size-runs} has such runs.
   */
  private boolean sizesRunTogether() {
    Plan plan = job.plan();
    boolean mayAlternate = plan.sizeRuns() == null && cpus > demand.largest();
    boolean mayEstimate =
        plan.machine().whatIf().equals(WhatIf.NONE)
            && plan.machine().peerDelay().none()
            && plan.observe().metrics()
            && variants == 1
            && alone;
    return demand.pairing() == Pairing.SIMULTANEOUS
        && demand.asked() == CpuShare.Rule.EQUAL
        && demand.total() <= ALWAYS_TOGETHER
        && !mayAlternate
        && mayEstimate;
  }
}
