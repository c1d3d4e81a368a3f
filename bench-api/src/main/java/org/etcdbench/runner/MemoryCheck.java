package org.etcdbench.runner;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.etcdbench.core.observe.HostProbe;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * Checks that the load generator and its local members fit in the memory that other programs leave.
 * A member's need depends on its build and on how fast it writes, so a run is refused only below
 * the least that was measured, and gets a warning below the usual amount.
 *
 * @param generators the processes like this one that run at the same time
 */
record MemoryCheck(MachineMemory machine, int generators) {
  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;

  /** A member's anonymous memory, as measured with etcd 3.4.23, 3.5.16 and 3.5.30. */
  private static final long LEAST_IDLE_BYTES = 4 * MIB;

  private static final long USUAL_IDLE_BYTES = 32 * MIB;

  /** A member's anonymous memory in a throughput test. */
  private static final long LEAST_LOADED_BYTES = 16 * MIB;

  private static final long USUAL_LOADED_BYTES = 72 * MIB;

  /** Added after planning: etcd's code, and the generator's compiled code, stacks and buffers. */
  private static final long LEAST_GROWTH_BYTES = 32 * MIB;

  private static final long USUAL_GROWTH_BYTES = 80 * MIB;

  /** Enough for the built-in profiles with small values. */
  private static final long SMALL_HEAP_BYTES = 128 * MIB;

  /** The memory of the members that run at the same time. */
  private record Need(int members, long bytes) {}

  /** Checks the jobs of an experiment on this machine; see {@link #check}. */
  static Optional<String> checkHere(List<Job> jobs, RunOptions options) {
    if (options.isFurtherWorker()) {
      // only the first worker starts members
      return Optional.empty();
    }
    boolean forks = jobs.get(0).plan().forked() && Fork.of(options.environment()).isEmpty();
    List<MembersAtOnce> local =
        jobs.stream()
            .filter(job -> job.site().localProcesses())
            .map(
                job ->
                    new MembersAtOnce(
                        job, jobs.size(), HostProbe.cpus(), options.worker().isEmpty()))
            .toList();
    return local.isEmpty()
        ? Optional.empty()
        : MachineMemory.here().flatMap(here -> new MemoryCheck(here, forks ? 2 : 1).check(local));
  }

  /**
   * Returns a warning if the jobs probably do not fit.
   *
   * @throws RunRefusedException if they cannot fit, even with swap space
   */
  Optional<String> check(List<MembersAtOnce> jobs) {
    Optional<Need> least = largest(jobs, MemoryCheck::least);
    if (least.isEmpty()) {
      return Optional.empty();
    }
    Need usual = largest(jobs, MemoryCheck::usual).orElseThrow();
    long heldBytes = generators * machine.generatorBytes();
    long leastBytes = heldBytes + LEAST_GROWTH_BYTES + least.get().bytes();
    long usualBytes = heldBytes + USUAL_GROWTH_BYTES + usual.bytes();
    if (leastBytes > machine.usableBytes() + machine.swapBytes()) {
      throw new RunRefusedException(
          "the load generator and "
              + Units.count(least.get().members(), "member")
              + " need at least "
              + Units.bytes(leastBytes)
              + " of memory, but "
              + available()
              + "; "
              + remedy(usualBytes));
    }
    return usualBytes <= machine.usableBytes()
        ? Optional.empty()
        : Optional.of(
            "The run may "
                + (machine.swapBytes() > 0 ? "be slowed by swapping" : "be killed")
                + ": the load generator and "
                + Units.count(usual.members(), "member")
                + " usually need "
                + Units.bytes(usualBytes)
                + " of memory, but "
                + available()
                + "; "
                + remedy(usualBytes));
  }

  private String available() {
    return "this machine or container has "
        + Units.bytes(machine.ramBytes())
        + (machine.othersBytes() > 0
            ? ", of which other programs leave " + Units.bytes(machine.usableBytes())
            : "")
        + (machine.swapBytes() > 0
            ? ", and " + Units.bytes(machine.swapBytes()) + " of free swap"
            : "");
  }

  /** Suggests a smaller heap only if that is enough. */
  private String remedy(long usualBytes) {
    long savedBytes =
        generators
            * (Math.min(machine.initialHeapBytes(), machine.generatorBytes()) - SMALL_HEAP_BYTES);
    return (usualBytes <= machine.ramBytes()
            ? "free " + Units.bytes(usualBytes - machine.usableBytes())
            : "give it " + (usualBytes + machine.othersBytes() + GIB - 1) / GIB + " GiB")
        + (usualBytes - savedBytes <= machine.usableBytes()
            ? ", or set ETCD_BENCH_JAVA_OPTS=-Xmx" + SMALL_HEAP_BYTES / MIB + "m"
            : "");
  }

  private static Optional<Need> largest(
      List<MembersAtOnce> jobs, BiFunction<MembersAtOnce, Scenario, Need> need) {
    return jobs.stream()
        .flatMap(
            members ->
                members.job().plan().scenarios().stream()
                    .filter(test -> test.driver() != DriverKind.LOOPBACK)
                    .map(test -> need.apply(members, test)))
        .max(Comparator.comparingLong(Need::bytes));
  }

  private static Need least(MembersAtOnce members, Scenario test) {
    return need(
        test, members.atLeast(test), test.saturates() ? LEAST_LOADED_BYTES : LEAST_IDLE_BYTES);
  }

  private static Need usual(MembersAtOnce members, Scenario test) {
    return need(
        test, members.atMost(test), test.saturates() ? USUAL_LOADED_BYTES : USUAL_IDLE_BYTES);
  }

  private static Need need(Scenario test, int members, long bytesEach) {
    return new Need(
        members, members * bytesEach + (long) (test.members() * ResourceCheck.indexBytes(test)));
  }
}
