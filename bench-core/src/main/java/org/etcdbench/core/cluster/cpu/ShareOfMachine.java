package org.etcdbench.core.cluster.cpu;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.OptionalDouble;
import org.etcdbench.core.scenario.CpuShare;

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
  Unlimited tooMany(int largest) {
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

  /** The number of CPUs, with a fraction if it has one. */
  String text() {
    return new BigDecimal(usable, new MathContext(3)).stripTrailingZeros().toPlainString();
  }
}
