package org.etcdbench.core.cluster.cpu;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.MemberCpus.Method;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Pairing;

/**
 * Shares out the CPUs of this machine.
 *
 * @param usable CPUs that this process and what it starts can keep busy
 */
record ShareOfMachine(double usable) {
  /** What the generator needs of few CPUs, and no more than one of many. */
  private static final double GENERATOR_SHARE = 0.25;

  private static final double STEPS_PER_CPU = 20;

  /** Above which only whole CPUs are given, so that members can have them for themselves. */
  private static final double WHOLE = 1;

  /** Of all CPUs that this process may use. */
  static ShareOfMachine here() {
    double quota = CpuQuotas.here().ofSelf().map(CpuQuota::cpus).orElse(Double.POSITIVE_INFINITY);
    return new ShareOfMachine(Math.min(quota, Runtime.getRuntime().availableProcessors()));
  }

  /** Where an equal share would be too small to live on. */
  private Unlimited tooMany(int largest) {
    return new Unlimited(largest + " members are too many for equal shares of " + text() + " CPUs");
  }

  /**
   * CPUs for each member; empty if an equal share is too small to live on.
   *
   * @throws IllegalArgumentException if a member is to have more than there are
   */
  OptionalDouble of(CpuShare asked, int largest) {
    if (asked instanceof CpuShare.Cpus cpus) {
      if (cpus.count() > usable) {
        throw new IllegalArgumentException(
            "member-cpus must be <= "
                + text()
                + ", the number of available CPUs, got: "
                + cpus.label());
      }
      return OptionalDouble.of(cpus.count());
    }
    double generator = Math.min(1, GENERATOR_SHARE * usable);
    double exact = (usable - generator) / largest;
    double steps = exact >= WHOLE ? 1 : STEPS_PER_CPU;
    // 0.15 x 20 is a little less than 3
    double rounded = Math.floor(exact * steps + 1e-9) / steps;
    return rounded < CpuShare.Cpus.LEAST ? OptionalDouble.empty() : OptionalDouble.of(rounded);
  }

  /** The share if every member gets dedicated CPUs; empty if there are too many members. */
  Optional<Share> dedicated(CpuDemand demand) {
    return share(demand, demand.largest(), Method.DEDICATED);
  }

  /** The share if members get quotas; empty if they must not, see {@link #withoutQuota}. */
  Optional<Share> quota(CpuDemand demand) {
    if (demand.asked() instanceof CpuShare.Cpus) {
      return share(demand, demand.largest(), Method.REQUESTED_QUOTA);
    }
    if (!demand.saturates()) {
      return Optional.empty();
    }
    return share(demand, demand.total(), Method.SIMULTANEOUS_QUOTA)
        .filter(share -> demand.pairing() == Pairing.SIMULTANEOUS)
        .or(() -> share(demand, demand.largest(), Method.ALTERNATING_QUOTA));
  }

  /** Why there is no {@link #quota}. */
  Unlimited withoutQuota(CpuDemand demand) {
    return demand.saturates()
        ? tooMany(demand.largest())
        : new Unlimited("there are too few CPUs to dedicate, and a quota would add to the latency");
  }

  private Optional<Share> share(CpuDemand demand, int members, Method method) {
    return of(demand.asked(), members).stream()
        .mapToObj(cpus -> new Share(cpus, demand.largest(), method))
        .findFirst();
  }

  /** The number of CPUs, with a fraction if it has one. */
  String text() {
    return new BigDecimal(usable, new MathContext(3)).stripTrailingZeros().toPlainString();
  }
}
