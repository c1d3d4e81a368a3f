package org.etcdbench.core.workload;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.etcdbench.core.scenario.Watching;

/**
 * What a value begins with that somebody watches: which request wrote it, and when that was due and
 * sent. An event so tells itself what it belongs to, be it that it comes before the answer to the
 * write. Times are readings of the process' own clock.
 */
public final class WriteMark {
  /** Length of a mark, so the least size of values that are watched. */
  public static final int BYTES = Watching.LEAST_VALUE_BYTES;

  private static final int DUE_AT = Long.BYTES;
  private static final int SENT_AT = 2 * Long.BYTES;
  private static final VarHandle NUMBER =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private WriteMark() {}

  /** Writes it over the beginning of a value. */
  public static void write(byte[] value, long index, long dueNs, long sentNs) {
    NUMBER.set(value, 0, index);
    NUMBER.set(value, DUE_AT, dueNs);
    NUMBER.set(value, SENT_AT, sentNs);
  }

  /** Which request wrote the value. */
  public static long index(byte[] value) {
    return (long) NUMBER.get(value, 0);
  }

  /** When it was due. */
  public static long dueNs(byte[] value) {
    return (long) NUMBER.get(value, DUE_AT);
  }

  /** When it was sent. */
  public static long sentNs(byte[] value) {
    return (long) NUMBER.get(value, SENT_AT);
  }
}
