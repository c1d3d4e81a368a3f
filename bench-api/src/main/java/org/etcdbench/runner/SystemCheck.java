package org.etcdbench.runner;

import java.util.Optional;

/**
 * Says before a run what this operating system cannot measure. Members' CPU time comes from Linux's
 * {@code /proc}, also when etcd reports it: before 3.7, etcd has no process metrics on macOS
 * (etcd#12899). CPU limits and pinning need Linux too.
 *
 * @param osName the {@code os.name} of the generator's machine
 */
record SystemCheck(String osName) {
  static SystemCheck here() {
    return new SystemCheck(System.getProperty("os.name"));
  }

  /**
   * Returns a warning if the job's result will lack figures.
   *
   * @throws RunRefusedException if it would lack the figures that decide
   */
  Optional<String> check(Job job) {
    boolean localMembers = job.startsMembers() && job.site().localProcesses();
    if (osName.startsWith("Linux") || !localMembers) {
      return Optional.empty();
    }
    if (job.sideBySide()) {
      throw new RunRefusedException(
          "profile "
              + job.plan().source().name()
              + " compares the members' CPU time on one CPU, which needs Linux, and this is "
              + osName
              + "; run it on Linux, or use the profile quick with --runs 5 to compare throughput and latency");
    }
    return Optional.of(
        "On "
            + osName
            + ", the members' CPUs cannot be limited, and before etcd 3.7 their CPU time and resident memory cannot be measured."
            + (job.plan().sizes().size() > 1
                ? " Without CPU time, sizes are compared only on this machine, which favors the smaller cluster. For an answer that applies to separate machines, use Linux."
                : ""));
  }
}
