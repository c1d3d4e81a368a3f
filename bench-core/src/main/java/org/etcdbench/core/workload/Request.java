package org.etcdbench.core.workload;

import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A request, reused: it belongs to one client, which fills it anew when the last one is done. A
 * driver may read it from {@code submit} until it completes it, and must not keep its arrays.
 */
public final class Request {
  private final Operation operation;
  private final @Nullable Consistency consistency;
  private final byte[] key;
  private byte[] value;
  private long revision;

  /** By length, each made when it is first needed; null if all values are equally long. */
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

  /** Which keys a list reads behind its first one. One object for all lists of a workload. */
  public static final class Page {
    private final int limit;
    private final byte[] end;

    Page(int limit, byte[] end) {
      this.limit = limit;
      this.end = end;
    }

    /** How many at the most. */
    public int limit() {
      return limit;
    }

    /** The first key that is none of them; a byte of 0 for no end. */
    public byte[] end() {
      return end;
    }
  }

  /** What a list reads; null for other operations. */
  public @Nullable Page page() {
    return page;
  }

  /** A range of this key alone that the member may answer by itself. */
  public static Request serializableRange(byte[] key) {
    return new Request(Operation.RANGE, Consistency.SERIALIZABLE, key.clone(), new byte[0]);
  }

  /** A range of this key alone that the leader must confirm. */
  public static Request linearizableRange(byte[] key) {
    return new Request(Operation.RANGE, Consistency.LINEARIZABLE, key.clone(), new byte[0]);
  }

  /** Takes a buffer of the length that the value of this request has. */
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

  /**
   * The revision that is read, or that a watch begins behind; 0 for the present one, as etcd has
   * it.
   */
  public long revision() {
    return revision;
  }

  /** What is asked. */
  public Operation operation() {
    return operation;
  }

  /** Whether a range may be answered by the member alone. */
  public boolean serializable() {
    return consistency == Consistency.SERIALIZABLE;
  }

  /** The key; the array is overwritten for the next request. */
  public byte[] key() {
    return key;
  }

  /** The value to write, empty for a range; the array is overwritten for the next request. */
  public byte[] value() {
    return value;
  }
}
