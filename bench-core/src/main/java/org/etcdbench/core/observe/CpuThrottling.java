package org.etcdbench.core.observe;

import static org.etcdbench.core.internal.Units.NS_PER_S;

import java.util.List;
import java.util.Locale;

/**
 * That processes used up the CPU time that their control group may have, and stood still for it.
 *
 * @param processes the generator, and members by their names; they share the limit
 * @param limitCpus how many CPUs they can keep busy together
 * @param throttledPct share of the scheduler's periods, in percent, in which they stood still
 * @param throttledNs for how long, added up over CPUs
 */
public record CpuThrottling(
    List<String> processes, double limitCpus, double throttledPct, long throttledNs) {

  public CpuThrottling {
    processes = List.copyOf(processes);
  }

  /** It as a sentence. */
  public String sentence() {
    return String.format(
        Locale.ROOT,
        "%s reached the %sCPU limit of %s and %s throttled in %.0f%% of scheduler periods (%.1f s, summed over all CPUs)",
        String.join(", ", processes),
        processes.size() > 1 ? "shared " : "",
        HostProbe.text(limitCpus),
        processes.size() > 1 ? "were" : "was",
        throttledPct,
        throttledNs / NS_PER_S);
  }
}
