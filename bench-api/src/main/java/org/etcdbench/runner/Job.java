package org.etcdbench.runner;

import java.util.Optional;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Pairing;

/**
 * One result that an experiment will produce.
 *
 * @param name the directory name, without its timestamp
 * @param writes all loads, used to estimate database growth
 * @param resumed the result to continue
 * @param sideBySide whether its throughput tests run at the same time as those of the other jobs
 * @param gentle whether the {@link GentleLoad} has replaced the load of the profile
 */
record Job(
    String name,
    Plan plan,
    Plan writes,
    Site site,
    Optional<Resumption> resumed,
    boolean sideBySide,
    boolean gentle) {

  Job(String name, Plan plan, Plan writes, Site site) {
    this(name, plan, writes, site, Optional.empty(), false, false);
  }

  Job(String name, Plan plan, Site site) {
    this(name, plan, plan, site);
  }

  static Job ofRun(Plan plan, Site site, Optional<Resumption> resumed, boolean gentle) {
    return new Job(
        plan.source().name(), plan, plan.withAllReplacements(), site, resumed, false, gentle);
  }

  /** One variant of a comparison. */
  static Job ofVariant(String name, Plan plan, Site site) {
    return new Job(name, plan, plan, site, Optional.empty(), site.runsSideBySide(plan), false);
  }

  /** Whether it starts members. The loopback driver needs none. */
  boolean startsMembers() {
    return site.managed() && !plan.drivers().contains(DriverKind.LOOPBACK);
  }

  /** Where its members run; {@code NONE} if it has none. */
  ClusterKind.Site where() {
    return site.managed() && !startsMembers() ? ClusterKind.Site.NONE : site.kind();
  }

  CpuDemand cpuDemand() {
    CpuDemand own = DisturbPlanner.cpuDemand(plan);
    return sideBySide
        ? new CpuDemand(own.asked(), own.sizes(), own.saturates(), Pairing.SIDE_BY_SIDE)
        : own;
  }
}
