package org.etcdbench.core.cluster.cpu;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.MemberCpus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Each member has CPUs that no other member and not the generator runs on. Needs no rights, and as
 * many CPUs as all have together; nobody is held back.
 */
final class OwnCpus implements CpuLimits {
  private static final Logger log = LoggerFactory.getLogger(OwnCpus.class);
  private static final String MEANS = "taskset";

  private final Share share;
  private final List<List<Integer>> members;
  private final List<Integer> before;

  private OwnCpus(Share share, List<List<Integer>> members, List<Integer> before) {
    this.share = share;
    this.members = members;
    this.before = before;
  }

  /**
   * Gives members the last cores and leaves the first, where interrupts land, to the generator.
   *
   * @throws IOException if there are too few, or they cannot be given away
   */
  static OwnCpus open(CpuList cpus, Share share) throws IOException, InterruptedException {
    int each = (int) share.cpus();
    if (each != share.cpus()) {
      throw new IOException("CPU affinity cannot assign a fraction of a CPU");
    }
    List<Integer> allowed = cpus.allowed("self");
    List<List<Integer>> members = split(cpus.cores(), each, share.largest());
    List<Integer> rest = new ArrayList<>(allowed);
    members.forEach(rest::removeAll);
    OwnCpus own = new OwnCpus(share, members, allowed);
    Trial.require(
        own, process -> allowed(cpus, process).equals(members.get(0)), "CPU affinity by " + MEANS);
    // the runtime has counted its CPUs by now, and keeps its pools as they are
    moveUsTo(rest);
    return own;
  }

  private static List<Integer> allowed(CpuList cpus, long process) {
    try {
      return cpus.allowed(Long.toString(process));
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Whole cores for each member, with as many threads as it has CPUs; one core is kept. */
  static List<List<Integer>> split(List<List<Integer>> cores, int each, int members)
      throws IOException {
    int threads = cores.isEmpty() ? 1 : cores.get(0).size();
    int coresEach = each / threads;
    if (each % threads != 0 || cores.size() < coresEach * members + 1) {
      throw new IOException(
          "too few cores for " + members + " members with " + each + " dedicated CPUs each");
    }
    List<List<Integer>> split = new ArrayList<>();
    int next = cores.size() - coresEach * members;
    for (int member = 0; member < members; member++) {
      split.add(
          cores.subList(next, next + coresEach).stream().flatMap(List::stream).sorted().toList());
      next += coresEach;
    }
    return split;
  }

  private static void moveUsTo(List<Integer> cpus) throws IOException, InterruptedException {
    String us = Long.toString(ProcessHandle.current().pid());
    Process taskset =
        new ProcessBuilder(MEANS, "-a", "-p", "-c", CpuList.format(cpus), us)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (taskset.waitFor() != 0) {
      throw new IOException(MEANS + " failed to move the generator off the members' CPUs");
    }
  }

  @Override
  public MemberCpus memberCpus() {
    return share.by("reserved by CPU affinity");
  }

  @Override
  public List<String> within(String cluster, int member, List<String> command) throws IOException {
    if (member >= members.size()) {
      throw new IOException("no dedicated CPUs are left for another member");
    }
    List<String> whole = new ArrayList<>(List.of(MEANS, "-c", CpuList.format(members.get(member))));
    whole.addAll(share.withThreads(command));
    return whole;
  }

  @Override
  public void hold(String cluster) {
    // they have nothing but their CPUs from the beginning
  }

  @Override
  public void release(String cluster) {
    // a CPU is free when its process has ended
  }

  @Override
  public void close() {
    try {
      moveUsTo(before);
    } catch (IOException e) {
      log.warn("cannot restore the generator's CPU affinity: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
