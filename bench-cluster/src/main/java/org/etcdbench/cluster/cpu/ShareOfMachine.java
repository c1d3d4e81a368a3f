package org.etcdbench.cluster.cpu;

import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.CpuTopology;
import org.etcdbench.core.result.MemberCpus.Method;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.util.Units;

/**
 * Divides this machine's CPUs among members.
 *
 * @param usable the CPUs available to this process and its children
 * @param topology the cores and threads that they may run on
 */
record ShareOfMachine(double usable, CpuTopology topology) {
  /** The part of the machine that quotas leave to the generator. */
  private static final double GENERATOR_SHARE = 0.25;

  /**
   * The part of the machine that all members get together when all sizes are loaded at once. With
   * the generator, serializable reads then keep it 80% busy, and with 0.75 it was saturated.
   */
  private static final double SIMULTANEOUS_SHARE = 0.6;

  private static final double STEPS_PER_CPU = 20;

  /** Larger shares are rounded to whole CPUs, because Go runs a whole number of threads. */
  private static final double WHOLE = 1;

  /**
   * The generator needs one core for every four that members have: a serializable read costs a
   * member about 135 us of CPU time, and the generator about 33 us.
   */
  static final int MEMBER_CORES_PER_GENERATOR_CORE = 4;

  /**
   * The largest equal share, which is a medium machine in etcd's hardware recommendations. With
   * more, the shared disk or the number of clients limits throughput at every size.
   */
  private static final int MAX_EQUAL_CPUS = 4;

  /** Assumes one hardware thread per core. */
  ShareOfMachine(double usable) {
    this(usable, new CpuTopology((int) Math.ceil(usable), (int) Math.ceil(usable)));
  }

  /** Divides all CPUs available to this process. */
  static ShareOfMachine here() {
    double quota = CpuQuotas.here().ofSelf().map(CpuQuota::cpus).orElse(Double.POSITIVE_INFINITY);
    double usable = Math.min(quota, Runtime.getRuntime().availableProcessors());
    return CpuList.HERE
        .topology()
        .map(topology -> new ShareOfMachine(usable, topology))
        .orElseGet(() -> new ShareOfMachine(usable));
  }

  /** The fallback when an equal share would be too small to run a member. */
  private Unlimited tooMany(int largest) {
    return new Unlimited(largest + " members are too many for equal shares of " + text() + " CPUs");
  }

  /**
   * Returns the CPUs per member; empty if an equal share would be too small.
   *
   * @throws IllegalArgumentException if more CPUs are requested than are available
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
    // the threads of a core slow each other down, so a core counts as one CPU
    double cores = Math.min(usable, topology.cores());
    double generator = GENERATOR_SHARE * cores;
    double exact = Math.min(MAX_EQUAL_CPUS, (cores - generator) / largest);
    double steps = exact >= WHOLE ? 1 : STEPS_PER_CPU;
    // 0.15 x 20 is a little less than 3
    double rounded = Math.floor(exact * steps + 1e-9) / steps;
    return rounded < CpuShare.Cpus.LEAST ? OptionalDouble.empty() : OptionalDouble.of(rounded);
  }

  /** The share if every member gets dedicated CPUs; empty if there are too many members. */
  Optional<Share> dedicated(CpuDemand demand) {
    if (demand.asked() instanceof CpuShare.Cpus) {
      return share(demand, demand.largest(), Method.DEDICATED);
    }
    int threadsPerCore = topology.threads() / topology.cores();
    int cores = (int) Math.min(topology.cores(), usable / threadsPerCore);
    int forMembers =
        cores * MEMBER_CORES_PER_GENERATOR_CORE / (MEMBER_CORES_PER_GENERATOR_CORE + 1);
    int coresEach =
        Math.min(forMembers / demand.largest(), Math.max(1, MAX_EQUAL_CPUS / threadsPerCore));
    return coresEach == 0
        ? Optional.empty()
        : Optional.of(new Share(coresEach * threadsPerCore, demand.largest(), Method.DEDICATED));
  }

  /** The share if members get quotas; empty if they must not, see {@link #withoutQuota}. */
  Optional<Share> quota(CpuDemand demand) {
    if (demand.asked() instanceof CpuShare.Cpus) {
      return share(demand, demand.largest(), Method.REQUESTED_QUOTA);
    }
    if (!demand.saturates()) {
      return Optional.empty();
    }
    double cores = Math.min(usable, topology.cores());
    double cpus =
        Math.min(
            MAX_EQUAL_CPUS,
            Math.floor(100 * SIMULTANEOUS_SHARE * cores / demand.total() + 1e-9) / 100);
    return demand.pairing() == Pairing.SIMULTANEOUS && cpus >= CpuShare.Cpus.LEAST
        ? Optional.of(new Share(cpus, demand.largest(), Method.SIMULTANEOUS_QUOTA))
        : share(demand, demand.largest(), Method.ALTERNATING_QUOTA);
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
    return Units.threeDigits(usable);
  }
}
