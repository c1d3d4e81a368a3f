package org.etcdbench.core.result;

import java.util.List;
import java.util.Objects;

/**
 * Pauses of the load generator's process during the measured part of a run.
 *
 * @param elapsedNs the observation time, greater than 0
 * @param collectors stop-the-world pauses, for each garbage collector that caused any
 * @param hiccups wake-up delays of a sampling thread, whether caused by garbage collection, the
 *     scheduler or the machine
 */
public record GeneratorPauses(long elapsedNs, List<Collector> collectors, Hiccups hiccups) {

  public GeneratorPauses {
    if (elapsedNs <= 0) {
      throw new IllegalArgumentException("elapsedNs must be > 0, got: " + elapsedNs);
    }
    collectors = List.copyOf(collectors);
    Objects.requireNonNull(hiccups, "hiccups is null");
  }

  /** Garbage collection as a share of the time, in percent. */
  public double gcPct() {
    return 100.0 * collectors.stream().mapToLong(Collector::totalNs).sum() / elapsedNs;
  }

  /** The longest pause for garbage collection; 0 if there was none. */
  public long longestGcNs() {
    return collectors.stream().mapToLong(Collector::maxNs).max().orElse(0);
  }

  /** Returns the longest pause from any cause. */
  public long longestNs() {
    return Math.max(hiccups.maxNs(), longestGcNs());
  }

  /**
   * Returns the percentage of samples delayed by at least 1 ms, or NaN without samples. This
   * approximates the share of time spent paused, including garbage collection.
   */
  public double hiccupPct() {
    return hiccups.looks() == 0 ? Double.NaN : 100.0 * hiccups.over1Ms() / hiccups.looks();
  }

  /**
   * The pauses of one garbage collector, which the JVM reports in whole milliseconds.
   *
   * @param count number of pauses, at least 1
   */
  public record Collector(String name, long count, long totalNs, long maxNs) {
    public Collector {
      Objects.requireNonNull(name, "name is null");
      if (count < 1 || maxNs < 0 || totalNs < maxNs) {
        throw new IllegalArgumentException(
            "count must be >= 1 and 0 <= maxNs <= totalNs, got: " + List.of(count, maxNs, totalNs));
      }
    }
  }

  /**
   * The distribution of wake-up delays, as in jHiccup. Samples are scheduled at even intervals, and
   * each one missed during a pause counts with its own delay. Quantiles therefore apply to a task
   * scheduled at a random time.
   *
   * @param looks number of scheduled samples
   * @param over1Ms samples at least 1 ms late
   * @param over10Ms samples at least 10 ms late
   * @param over100Ms samples at least 100 ms late
   */
  public record Hiccups(
      long looks,
      long maxNs,
      long p99Ns,
      long p999Ns,
      long over1Ms,
      long over10Ms,
      long over100Ms) {
    public Hiccups {
      if (p99Ns < 0 || p999Ns < p99Ns || maxNs < p999Ns) {
        throw new IllegalArgumentException(
            "0 <= p99Ns <= p999Ns <= maxNs must hold, got: " + List.of(p99Ns, p999Ns, maxNs));
      }
      if (over100Ms < 0 || over10Ms < over100Ms || over1Ms < over10Ms || looks < over1Ms) {
        throw new IllegalArgumentException(
            "0 <= over100Ms <= over10Ms <= over1Ms <= looks must hold, got: "
                + List.of(over100Ms, over10Ms, over1Ms, looks));
      }
    }
  }
}
