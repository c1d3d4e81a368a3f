package org.etcdbench.core.result;

import static com.google.common.base.Preconditions.checkArgument;

import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * CPU usage of the generator's whole machine during the measured part of a run.
 *
 * @param cpus number of CPUs, at least 1
 * @param busyPct utilization, 0..100
 * @param stolenPct steal time, 0..100
 * @param otherRunsPct the part of {@code busyPct} used by simultaneous runs of the same benchmark;
 *     null if there were none
 */
public record MachineUse(
    int cpus, double busyPct, double stolenPct, @Nullable Double otherRunsPct) {

  public MachineUse {
    Require.atLeast("cpus", cpus, 1);
    checkArgument(
        busyPct >= 0 && stolenPct >= 0 && busyPct + stolenPct <= 100.001,
        "busyPct and stolenPct must be >= 0 and together <= 100, got: %s, %s",
        busyPct,
        stolenPct);
  }
}
