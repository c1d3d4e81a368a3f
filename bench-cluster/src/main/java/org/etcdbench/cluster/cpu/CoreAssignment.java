package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The CPUs of members with dedicated cores, and those of the generator.
 *
 * @param members the CPUs of each member slot
 * @param generator the CPUs that are on no member's core
 * @param generatorCores the number of whole cores among them
 */
record CoreAssignment(List<List<Integer>> members, List<Integer> generator, int generatorCores) {

  /**
   * Gives members the last cores, and the generator the first, which handle interrupts.
   *
   * @throws IOException if there are too few cores, or they are unequal
   */
  static CoreAssignment of(CpuList cpus, Share share) throws IOException {
    int each = (int) share.cpus();
    if (each != share.cpus()) {
      throw new IOException("CPU affinity cannot assign a fraction of a CPU");
    }
    List<List<Integer>> cores = cpus.cores();
    List<List<Integer>> members = split(cores, each, share.largest());

    // the unused thread of a member's core stays idle
    List<List<Integer>> taken =
        cores.stream()
            .filter(core -> members.stream().anyMatch(member -> member.contains(core.get(0))))
            .toList();
    List<Integer> rest = new ArrayList<>(cpus.allowed("self"));
    taken.forEach(rest::removeAll);
    return new CoreAssignment(members, List.copyOf(rest), cores.size() - taken.size());
  }

  /** Assigns exclusive cores to each member, leaving at least one for the generator. */
  static List<List<Integer>> split(List<List<Integer>> cores, int each, int members)
      throws IOException {
    int threads = cores.isEmpty() ? 1 : cores.get(0).size();
    int coresEach = (each + threads - 1) / threads;
    if (cores.size() < coresEach * members + 1) {
      throw new IOException(
          "too few cores for " + members + " members with " + each + " dedicated CPUs each");
    }
    List<List<Integer>> split = new ArrayList<>();
    int next = cores.size() - coresEach * members;
    for (int member = 0; member < members; member++) {
      split.add(
          cores.subList(next, next + coresEach).stream()
              .flatMap(List::stream)
              .limit(each)
              .sorted()
              .toList());
      next += coresEach;
    }
    return split;
  }

  /** The CPU for runs with all members on one CPU: the last one that belongs to a member. */
  int commonCpu() {
    List<Integer> last = members.get(members.size() - 1);
    return last.get(last.size() - 1);
  }
}
