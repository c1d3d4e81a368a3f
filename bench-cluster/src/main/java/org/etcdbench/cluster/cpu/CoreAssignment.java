package org.etcdbench.cluster.cpu;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The CPUs of members with dedicated cores, and those of the generator.
 *
 * @param members the CPUs of each member slot
 * @param rest the CPUs that are on no member's core
 * @param spare the whole cores among them that this job has not claimed
 */
record CoreAssignment(
    List<List<Integer>> members,
    List<Integer> rest,
    List<List<Integer>> spare,
    ClaimedCores claimed) {

  /**
   * Claims exclusive cores for each member, and at least one for the generator.
   *
   * @throws IOException if there are too few cores, or they are unequal
   */
  static CoreAssignment of(CpuList cpus, Share share, ClaimedCores.Source source)
      throws IOException, InterruptedException {
    int each = (int) share.cpus();
    if (each != share.cpus()) {
      throw new IOException("CPU affinity cannot assign a fraction of a CPU");
    }
    List<List<Integer>> cores = cpus.cores();
    int coresEach = roundedUp(each, cores.isEmpty() ? 1 : cores.get(0).size());
    int forMembers = coresEach * share.largest();
    if (cores.size() <= forMembers) {
      throw new IOException(
          "too few cores for "
              + share.largest()
              + " members with "
              + each
              + " dedicated CPUs each");
    }
    List<Integer> rest = new ArrayList<>(cpus.allowed("self"));
    ClaimedCores claimed =
        source.take(
            cores,
            forMembers,
            roundedUp(forMembers, ShareOfMachine.MEMBER_CORES_PER_GENERATOR_CORE));
    List<List<Integer>> taken = claimed.choice().inSlotOrder();
    // the unused thread of a member's core stays idle
    taken.forEach(rest::removeAll);
    List<List<Integer>> spare = new ArrayList<>(cores);
    spare.removeAll(taken);
    claimed.choice().generator().forEach(core -> spare.remove(core.threads()));
    List<List<Integer>> members =
        Lists.partition(taken, coresEach).stream()
            .map(own -> own.stream().flatMap(List::stream).limit(each).sorted().toList())
            .toList();
    return new CoreAssignment(members, List.copyOf(rest), List.copyOf(spare), claimed);
  }

  private static int roundedUp(int dividend, int divisor) {
    return (dividend + divisor - 1) / divisor;
  }

  /** The CPUs that the generator may use now: its own, and those that no job has claimed. */
  List<Integer> generator() throws InterruptedException {
    List<Integer> ofOthers = claimed.claimedAmong(spare);
    return rest.stream().filter(cpu -> !ofOthers.contains(cpu)).toList();
  }

  /** The whole cores that members leave. Other jobs do not change this, nor the event loops. */
  int generatorCores() {
    return spare.size() + claimed.choice().generator().size();
  }

  /** The CPU for runs with all members on one CPU: the last that a member has on the best core. */
  int commonCpu() {
    List<Integer> best = claimed.choice().members().get(0).threads();
    return Collections.max(members.stream().flatMap(List::stream).filter(best::contains).toList());
  }
}
