package org.etcdbench.core.workload;

import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;

/** Builds requests from explicit keys and values. */
public final class RequestSamples {
  private RequestSamples() {}

  public static Request put(byte[] key, byte[] value) {
    return new Request(Operation.PUT, null, key, value);
  }

  /** Returns a transaction that updates the key if it exists. */
  public static Request txn(byte[] key, byte[] value) {
    return new Request(Operation.TXN, null, key, value);
  }

  public static Request delete(byte[] key) {
    return new Request(Operation.DELETE, null, key, new byte[0]);
  }

  /** Returns a create transaction that is expected to find the key present. */
  public static Request conflict(byte[] key, byte[] value) {
    return new Request(Operation.CONFLICT, null, key, value);
  }

  /** Returns a request that counts all keys starting at {@code key}. */
  public static Request count(byte[] key) {
    return ranged(Operation.COUNT, key, 0);
  }

  /** Returns a keys-only list starting at {@code key}. */
  public static Request keys(byte[] key, int limit) {
    return ranged(Operation.KEYS, key, limit);
  }

  private static Request ranged(Operation operation, byte[] key, int limit) {
    return new Request(
        operation,
        Consistency.SERIALIZABLE,
        key,
        new byte[0],
        new Request.Page(limit, new byte[] {0}));
  }

  /** Returns a list starting at {@code key}, with no range end. */
  public static Request list(byte[] key, int limit) {
    return ranged(Operation.LIST, key, limit);
  }

  public static Request range(byte[] key, Consistency consistency) {
    return new Request(Operation.RANGE, consistency, key, new byte[0]);
  }
}
