package org.etcdbench.runner;

import java.util.Optional;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.Pairing;

/**
 * One result that an experiment will produce.
 *
 * @param name the directory name, without its timestamp
 * @param writes all loads, used to estimate database growth
 * @param resumed the result to continue
 * @param sideBySide whether its throughput tests run at the same time as those of the other jobs
 */
record Job(
    String name,
    Plan plan,
    Plan writes,
    Site site,
    Optional<Resumption> resumed,
    boolean sideBySide) {

  Job(String name, Plan plan, Plan writes, Site site, Optional<Resumption> resumed) {
    this(name, plan, writes, site, resumed, false);
  }

  Job(String name, Plan plan, Plan writes, Site site) {
    this(name, plan, writes, site, Optional.empty());
  }

  Job(String name, Plan plan, Site site) {
    this(name, plan, plan, site);
  }

  /** One variant of a comparison. Only local members can run side by side. */
  static Job ofVariant(String name, Plan plan, Site site) {
    boolean sideBySide =
        plan.machine().pairing() == Pairing.SIDE_BY_SIDE && site instanceof Site.Local;
    return new Job(name, plan, plan, site, Optional.empty(), sideBySide);
  }

  CpuDemand cpuDemand() {
    CpuDemand own = DisturbPlanner.cpuDemand(plan);
    return sideBySide
        ? new CpuDemand(own.asked(), own.sizes(), own.saturates(), Pairing.SIDE_BY_SIDE)
        : own;
  }
}
