package org.etcdbench.core.workload;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.etcdbench.core.scenario.Watching;

/**
 * The header of a watched value: the request index, due time and send time. It identifies a watch
 * event even if the event arrives before the write's response. Times come from this process's
 * clock.
 */
public final class WriteMark {
  /** The header length, which is the minimum size of a watched value. */
  public static final int BYTES = Watching.LEAST_VALUE_BYTES;

  private static final int DUE_AT = Long.BYTES;
  private static final int SENT_AT = 2 * Long.BYTES;
  private static final VarHandle NUMBER =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private WriteMark() {}

  /** Overwrites the start of a value with the header. */
  public static void write(byte[] value, long index, long dueNs, long sentNs) {
    NUMBER.set(value, 0, index);
    NUMBER.set(value, DUE_AT, dueNs);
    NUMBER.set(value, SENT_AT, sentNs);
  }

  /** Returns the index of the request that wrote the value. */
  public static long index(byte[] value) {
    return (long) NUMBER.get(value, 0);
  }

  /** Returns the write's intended send time. */
  public static long dueNs(byte[] value) {
    return (long) NUMBER.get(value, DUE_AT);
  }

  /** Returns the write's actual send time. */
  public static long sentNs(byte[] value) {
    return (long) NUMBER.get(value, SENT_AT);
  }
}
