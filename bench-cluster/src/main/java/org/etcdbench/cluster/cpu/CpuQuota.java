package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The CPU quota of a Linux cgroup. Processes that exhaust it are throttled until the next period.
 *
 * @param group the cgroup's directory
 * @param cpus the quota in CPUs, greater than 0
 */
public record CpuQuota(Path group, double cpus) {
  private static final String NO_LIMIT = "max";
  private static final double ROUNDING = 0.01;

  /**
   * Throttling counters since the cgroup was created.
   *
   * @param periods the number of periods in which the cgroup ran
   * @param throttled the number of periods in which it was throttled
   * @param throttledNs the throttled time, summed over CPUs
   */
  public record Use(long periods, long throttled, long throttledNs) {
    /** Returns the increase since an earlier reading. */
    public Use since(Use before) {
      return new Use(
          periods - before.periods, throttled - before.throttled, throttledNs - before.throttledNs);
    }
  }

  /** Reads a cgroup's quota; empty if it is unlimited or unreadable. */
  static Optional<CpuQuota> of(Path group) {
    try {
      Path unified = group.resolve("cpu.max");
      if (Files.exists(unified)) {
        String[] quotaAndPeriod = text(unified).split(" ", -1);
        return quotaAndPeriod[0].equals(NO_LIMIT)
            ? Optional.empty()
            : of(group, quotaAndPeriod[0], quotaAndPeriod[1]);
      }
      // cgroup v1, where -1 means unlimited
      return of(
          group, text(group.resolve("cpu.cfs_quota_us")), text(group.resolve("cpu.cfs_period_us")));
    } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }

  private static Optional<CpuQuota> of(Path group, String quotaUs, String periodUs) {
    double cpus = (double) Long.parseLong(quotaUs) / Long.parseLong(periodUs);
    return cpus > 0 ? Optional.of(new CpuQuota(group, cpus)) : Optional.empty();
  }

  /** Whether the quota equals this number of CPUs, allowing for kernel rounding. */
  boolean isOf(double wanted) {
    return Math.abs(cpus - wanted) <= ROUNDING * wanted;
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.US_ASCII).strip();
  }

  /** Reads the throttling counters; empty if they are unreadable. */
  public Optional<Use> use() {
    try {
      Map<String, Long> counts = new HashMap<>();
      for (String line : text(group.resolve("cpu.stat")).split("\n", -1)) {
        String[] nameAndCount = line.split(" ", -1);
        counts.put(nameAndCount[0], Long.parseLong(nameAndCount[1]));
      }
      // version 1 has nanoseconds, version 2 microseconds
      long throttledNs =
          counts.getOrDefault("throttled_time", 0L)
              + 1_000 * counts.getOrDefault("throttled_usec", 0L);
      return Optional.of(
          new Use(
              counts.getOrDefault("nr_periods", 0L),
              counts.getOrDefault("nr_throttled", 0L),
              throttledNs));
    } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }
}
