package org.etcdbench.jmh;

import java.util.Locale;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.jspecify.annotations.Nullable;

/** The kind of request to benchmark. */
public enum Asked {
  /** Writes a key. */
  PUT(Operation.PUT, null),
  /** Writes a key that exists, in a transaction. */
  TXN(Operation.TXN, null),
  /** Reads a key, confirmed by the leader. */
  LINEARIZABLE(Operation.RANGE, Consistency.LINEARIZABLE),
  /** Reads a key from the member's local state. */
  SERIALIZABLE(Operation.RANGE, Consistency.SERIALIZABLE);

  private final Operation operation;
  private final @Nullable Consistency consistency;

  Asked(Operation operation, @Nullable Consistency consistency) {
    this.operation = operation;
    this.consistency = consistency;
  }

  public Operation operation() {
    return operation;
  }

  /** The read consistency; null for writes. */
  public @Nullable Consistency consistency() {
    return consistency;
  }

  /** The name in tables: {@code put}, {@code range linearizable}. */
  public String label() {
    String name = name().toLowerCase(Locale.ROOT);
    return consistency == null ? name : "range " + name;
  }
}
