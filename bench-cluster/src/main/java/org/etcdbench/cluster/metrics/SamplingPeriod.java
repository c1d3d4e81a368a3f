package org.etcdbench.cluster.metrics;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.util.Require;

/**
 * Chooses the scrape interval: one second, or longer if scraping local members would otherwise use
 * 1% of the machine's CPUs, or of a member's quota.
 */
public final class SamplingPeriod {
  /**
   * The CPU cost of rendering and fetching one etcd 3.5 page on busy CPUs, measured as 11.4 ms by
   * {@code bench-jmh/sampling}. It is harmless for members on separate machines.
   */
  private static final double PAGE_CPU_MS = 12;

  private static final double LIMIT = 0.009;
  private static final int MS_PER_S = 1000;

  private SamplingPeriod() {}

  /**
   * Returns the interval in whole seconds, at least one.
   *
   * @param cpus this machine's CPU count, at least 1
   */
  public static Duration of(List<MetricsTarget> targets, int cpus) {
    Require.atLeast("cpus", cpus, 1);
    long here = targets.stream().filter(target -> Loopback.is(target.url())).count();
    return forPages(here, cpus);
  }

  /**
   * Returns the interval for a member with a quota of this many CPUs. It does not depend on the
   * cluster's size, so scrapes take the same part of the quota at every size.
   */
  public static Duration underQuota(double cpus) {
    return forPages(1, cpus);
  }

  private static Duration forPages(long pages, double cpus) {
    double seconds = pages * PAGE_CPU_MS / (MS_PER_S * LIMIT * cpus);
    return Duration.ofSeconds(Math.max(1, (long) Math.ceil(seconds)));
  }
}
