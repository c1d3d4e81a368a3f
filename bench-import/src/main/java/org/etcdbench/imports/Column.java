package org.etcdbench.imports;

import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.jspecify.annotations.Nullable;

/** The meaning of a table column. */
sealed interface Column {
  Column MEMBERS = new Key(ScenarioKey.MEMBERS);
  Column OPERATION = new Key(ScenarioKey.OPERATION);
  Column TARGET = new Key(ScenarioKey.TARGET);
  Column CONSISTENCY = new Key(ScenarioKey.CONSISTENCY);
  Column VARIANT = new Key(ScenarioKey.VARIANT);

  /** Whether the cells of a column are not parsed. */
  static boolean isSkipped(Column column) {
    return column == Plain.UNREAD || column == Plain.IGNORED;
  }

  /** A scenario's key; target and consistency often share a column. */
  record Key(ScenarioKey key) implements Column {}

  /** A column of measurements. */
  sealed interface Figure extends Column {
    Subject subject();
  }

  /**
   * A latency column.
   *
   * @param unit the default unit in nanoseconds; null if the heading has none
   */
  record Latency(LatencyKind kind, @Nullable Double unit, Subject subject) implements Figure {}

  /**
   * Successful requests per second.
   *
   * @param zeros the power of ten to multiply by, such as 3 for thousands
   */
  record Qps(int zeros, Subject subject) implements Figure {}

  /** The requests to which a heading refers. Components that it does not specify are null. */
  record Subject(
      @Nullable Operation operation, @Nullable Consistency consistency, @Nullable Integer members) {
    static final Subject ANY = new Subject(null, null, null);
  }

  /** Column kinds without parameters. */
  enum Plain implements Column {
    /** Measured requests of each run. */
    REQUESTS,
    /** Failed requests across all runs. */
    ERRORS,
    RUNS,
    /** The number of a row among the runs of its test. */
    RUN,
    /** The verdict, in a table that etcd-bench wrote. */
    VERDICT,
    /** Whether a CPU quota added to the latencies, in a table that etcd-bench wrote. */
    LATENCY_THROTTLED,
    /** The stops to protect other clients that were resumed, in a table that etcd-bench wrote. */
    RESUMED_STOPS,
    ETCD_VERSION,
    /** The label of the column that held the row's figures; see {@link VariantColumns}. */
    FORMER_HEADING,
    /** A column that the user excluded. */
    IGNORED,
    /** An unrecognized column. */
    UNREAD
  }
}
