package org.etcdbench.report.gate;

import java.util.List;
import org.etcdbench.report.metric.Metric;
import org.jspecify.annotations.Nullable;

/**
 * What else changed in a test that has, or may have, a regression.
 *
 * @param changes the evidence for the cause first, then the others by size; may be empty
 * @param rise null if only a cost got worse, or the members' times are unknown
 */
public record GateExplanation(
    GatedRow row, Cause cause, List<Change> changes, @Nullable Rise rise) {

  public GateExplanation {
    changes = List.copyOf(changes);
  }

  /**
   * How much a latency rose, and how much of that the members' disk, apply and CPU times can
   * explain.
   *
   * @param totalMs above 0
   * @param explainedMs from 0 to {@code totalMs}
   */
  public record Rise(Metric latency, double totalMs, double explainedMs) {}

  /** Where the changes point. */
  public enum Cause {
    /** Other processes or virtual machines took more of the CPUs. */
    MACHINE,
    /** WAL syncs slowed down at least as much as the test. */
    DISK,
    /** Neither; the changes may show which part of etcd is responsible. */
    OTHER
  }

  /**
   * A figure of the members or their machine that changed by more than its noise.
   *
   * @param name such as {@code WAL sync}
   * @param unit such as {@code ms}; empty for a count
   */
  public record Change(String name, String unit, double baseline, double value) {}
}
