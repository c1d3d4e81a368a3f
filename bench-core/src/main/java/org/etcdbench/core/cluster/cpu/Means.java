package org.etcdbench.core.cluster.cpu;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.time.Time;

/**
 * Looks for a means to limit members, the best first: CPUs of their own disturb them least; the
 * user's systemd needs no rights; control groups need root, or a container that may write them.
 */
record Means(CpuQuotas machine, Time time) {

  /** A means that may not be there. */
  private interface Candidate {
    /**
     * Prepares it.
     *
     * @throws IOException if this machine does not have it; the message says why
     */
    CpuLimits open(Share share) throws IOException, InterruptedException;
  }

  CpuLimits best(Share share, CpuShare asked) throws InterruptedException {
    List<Candidate> candidates =
        List.of(
            wanted -> OwnCpus.open(CpuList.HERE, wanted),
            wanted -> UserSystemd.open(machine, wanted),
            wanted -> ControlGroups.open(machine, wanted, time));
    List<String> reasons = new ArrayList<>();
    for (Candidate candidate : candidates) {
      try {
        return candidate.open(share);
      } catch (IOException e) {
        reasons.add(e.getMessage());
      }
    }
    String why = "CPU limits are not available on this machine: " + String.join("; ", reasons);
    if (asked instanceof CpuShare.Cpus cpus) {
      throw new IllegalArgumentException(
          "member-cpus is " + cpus.label() + " for each member, but " + why);
    }
    return new Unlimited(why);
  }
}
