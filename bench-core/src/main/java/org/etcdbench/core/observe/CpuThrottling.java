package org.etcdbench.core.observe;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.util.List;
import java.util.Locale;
import org.etcdbench.core.util.Units;

/**
 * The throttling of processes that exhausted their cgroup's CPU quota.
 *
 * @param processes the generator or members that share the limit
 * @param limitCpus the limit, in CPUs
 * @param throttledPct the percentage of scheduler periods that were throttled
 * @param throttledNs the throttled time, summed over CPUs
 */
public record CpuThrottling(
    List<String> processes, double limitCpus, double throttledPct, long throttledNs) {

  public CpuThrottling {
    processes = List.copyOf(processes);
  }

  public String sentence() {
    return String.format(
        Locale.ROOT,
        "%s reached the %sCPU limit of %s and %s throttled in %.0f%% of scheduler periods (%.1f s, summed over all CPUs)",
        String.join(", ", processes),
        processes.size() > 1 ? "shared " : "",
        Units.threeDigits(limitCpus),
        processes.size() > 1 ? "were" : "was",
        throttledPct,
        throttledNs / NS_PER_S);
  }
}
