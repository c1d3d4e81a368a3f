package org.etcdbench.report.gate;

import java.util.List;

/**
 * What else changed in a test that has, or may have, a regression.
 *
 * @param changes the evidence for the cause first, then the others by size; may be empty
 */
public record GateExplanation(GatedRow row, Cause cause, List<Change> changes) {

  public GateExplanation {
    changes = List.copyOf(changes);
  }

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
