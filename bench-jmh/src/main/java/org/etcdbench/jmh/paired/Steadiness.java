package org.etcdbench.jmh.paired;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.Median;

/**
 * The time and request count after which a generator's CPU time per request, averaged over one
 * second, stays within 25% of its final value.
 */
record Steadiness(double seconds, long requests, double finalCpuNs) {
  private static final double TOLERANCE = 0.25;

  /** Windows are averaged over a second, because clock ticks are too coarse for a single one. */
  static final int WINDOWS_PER_SECOND = 4;

  /** Finds the start of the steady state; empty if it is not before the last quarter. */
  static Optional<Steadiness> of(List<DriverPeer.Iteration> windows) {
    int last = windows.size() - windows.size() / 4;
    double[] tail =
        windows.stream().skip(last).mapToDouble(window -> window.sample().clientCpuNs()).toArray();
    double finalNs = Median.upper(tail);
    int steadyFrom = 0;
    for (int i = 0; i + WINDOWS_PER_SECOND <= windows.size(); i++) {
      double nowNs = cpuPerRequest(windows.subList(i, i + WINDOWS_PER_SECOND));
      if (Math.abs(nowNs / finalNs - 1) > TOLERANCE) {
        steadyFrom = i + 1;
      }
    }
    if (steadyFrom > last) {
      return Optional.empty();
    }
    long requests =
        windows.stream().limit(steadyFrom).mapToLong(DriverPeer.Iteration::requests).sum();
    return Optional.of(new Steadiness((double) steadyFrom / WINDOWS_PER_SECOND, requests, finalNs));
  }

  private static double cpuPerRequest(List<DriverPeer.Iteration> windows) {
    double cpuNs = windows.stream().mapToDouble(w -> w.requests() * w.sample().clientCpuNs()).sum();
    return cpuNs / windows.stream().mapToLong(DriverPeer.Iteration::requests).sum();
  }
}
