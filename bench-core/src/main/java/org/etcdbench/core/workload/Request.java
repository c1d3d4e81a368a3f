package org.etcdbench.core.workload;

import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A reusable request, which its client refills after each completion. A driver may read it only
 * between {@code submit} and completion, and must not retain its arrays.
 */
public final class Request {
  private final Operation operation;
  private final @Nullable Consistency consistency;
  private final byte[] key;
  private byte[] value;
  private long revision;
  private boolean keysMayMiss;
  private int txnPuts;
  private boolean inTxn;

  /** Lazily allocated buffers, one per value length; null for a fixed length. */
  private byte @Nullable [] @Nullable [] values;

  private final @Nullable Page page;

  Request(Operation operation, @Nullable Consistency consistency, byte[] key, byte[] value) {
    this(operation, consistency, key, value, null);
  }

  Request(
      Operation operation,
      @Nullable Consistency consistency,
      byte[] key,
      byte[] value,
      @Nullable Page page) {
    this.page = page;
    this.operation = operation;
    this.consistency = consistency;
    this.key = key;
    this.value = value;
  }

  /** The limit and range end of a list. Shared by all list requests of a workload. */
  public static final class Page {
    private final int limit;
    private final byte[] end;

    Page(int limit, byte[] end) {
      this.limit = limit;
      this.end = end;
    }

    /** Returns the maximum number of keys to read; 0 means no limit. */
    public int limit() {
      return limit;
    }

    /**
     * Returns the exclusive range end; a single zero byte means unbounded, and none means one key.
     */
    public byte[] end() {
      return end;
    }
  }

  /** Returns the limit and range end of a list; null for other operations. */
  public @Nullable Page page() {
    return page;
  }

  public static Request serializableRange(byte[] key) {
    return new Request(Operation.RANGE, Consistency.SERIALIZABLE, key.clone(), new byte[0]);
  }

  public static Request linearizableRange(byte[] key) {
    return new Request(Operation.RANGE, Consistency.LINEARIZABLE, key.clone(), new byte[0]);
  }

  /** Selects the value buffer with the right length for the request index. */
  void valueOf(Values source, long index) {
    byte[][] all = values;
    if (all == null) {
      all = new byte[source.lengths()][];
      values = all;
    }
    int length = source.lengthAt(index);
    if (all[length] == null) {
      all[length] = source.newBuffer(index);
    }
    value = all[length];
  }

  void at(long past) {
    revision = past;
  }

  void allowMissingKeys() {
    keysMayMiss = true;
  }

  /** Whether the request succeeds even if it finds no key. */
  public boolean keysMayMiss() {
    return keysMayMiss;
  }

  void putInTxn(int puts) {
    txnPuts = puts;
  }

  /**
   * The number of keys that a transaction writes without a comparison, which {@link #key} holds one
   * after the other; 0 if the request is no such transaction.
   */
  public int txnPuts() {
    return txnPuts;
  }

  void wrapInTxn() {
    inTxn = true;
  }

  /** Whether the request is sent as the only operation of a transaction without a comparison. */
  public boolean inTxn() {
    return inTxn;
  }

  /** Returns the revision to read at or watch after; 0 means the current revision. */
  public long revision() {
    return revision;
  }

  public Operation operation() {
    return operation;
  }

  public boolean serializable() {
    return consistency == Consistency.SERIALIZABLE;
  }

  /** The key, or all keys of a transaction. The array is overwritten for the next request. */
  public byte[] key() {
    return key;
  }

  /** The value to write, empty for a range; the array is overwritten for the next request. */
  public byte[] value() {
    return value;
  }
}
