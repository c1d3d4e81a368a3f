package org.etcdbench.report.imported;

import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.jspecify.annotations.Nullable;

/** What a column of a table means. */
sealed interface Column {

  /** A scenario's key; target and consistency often share a column. */
  record Key(ScenarioKey key) implements Column {}

  /** What was measured. */
  sealed interface Figure extends Column {
    /** Of which requests. */
    Subject subject();
  }

  /**
   * A latency.
   *
   * @param unit in which its cells are that name none, in nanoseconds; null if the heading has none
   */
  record Latency(LatencyKind kind, @Nullable Double unit, Subject subject) implements Figure {}

  /**
   * Successful requests per second.
   *
   * @param zeros that its cells leave out, as 3 in thousands per second
   */
  record Qps(int zeros, Subject subject) implements Figure {}

  /**
   * Which requests a heading says a figure is of.
   *
   * @param operation of them; null if the heading does not tell
   * @param consistency of reads; likewise
   * @param members of the cluster that answered them; likewise
   */
  record Subject(
      @Nullable Operation operation, @Nullable Consistency consistency, @Nullable Integer members) {
    /** The heading does not tell. */
    static final Subject ANY = new Subject(null, null, null);
  }

  /** What needs no more than a name. */
  enum Plain implements Column {
    /** Measured requests of each run. */
    REQUESTS,
    /** Requests of all runs that failed. */
    ERRORS,
    /** Repetitions. */
    RUNS,
    /** Of an etcd-bench's own table. */
    VERDICT,
    /** Whether a CPU quota added to the latencies, in a table that etcd-bench wrote. */
    LATENCY_THROTTLED,
    /** Version of the members. */
    ETCD_VERSION,
    /** What is not kept. */
    UNREAD
  }
}
