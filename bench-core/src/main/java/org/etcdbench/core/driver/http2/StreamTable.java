package org.etcdbench.core.driver.http2;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The open streams of a connection. Stream IDs are 1, 3, 5…, so the table is a growable ring buffer
 * from the oldest open stream to the newest.
 */
final class StreamTable {
  private static final int FIRST_SIZE = 16;

  private @Nullable UnaryCall[] ring = new UnaryCall[FIRST_SIZE];
  private int oldest;
  private int next;
  private int open;

  /** Assigns the next stream to the call and returns its ID. */
  int add(UnaryCall call) {
    if (next - oldest == ring.length) {
      grow();
    }
    ring[next & (ring.length - 1)] = call;
    open++;
    return (next++ << 1) | 1;
  }

  private void grow() {
    @Nullable UnaryCall[] larger = new UnaryCall[ring.length * 2];
    for (int i = oldest; i < next; i++) {
      larger[i & (larger.length - 1)] = ring[i & (ring.length - 1)];
    }
    ring = larger;
  }

  /** The call on this stream; null if the stream is not open. */
  @Nullable UnaryCall get(int streamId) {
    int index = streamId >>> 1;
    return (streamId & 1) == 0 || index < oldest || index >= next
        ? null
        : ring[index & (ring.length - 1)];
  }

  void remove(int streamId) {
    ring[(streamId >>> 1) & (ring.length - 1)] = null;
    open--;
    while (oldest < next && ring[oldest & (ring.length - 1)] == null) {
      oldest++;
    }
  }

  /** Whether this client has never opened the stream. */
  boolean idle(int streamId) {
    return (streamId & 1) == 0 || (streamId >>> 1) >= next;
  }

  int open() {
    return open;
  }

  /** The total number of streams opened, including closed ones. */
  int opened() {
    return next;
  }

  /** Visits calls with higher stream IDs, oldest first. The action may remove calls. */
  void forEachAbove(int streamId, Consumer<UnaryCall> action) {
    int end = next;
    for (int i = Math.max(oldest, (streamId + 1) >>> 1); i < end; i++) {
      UnaryCall call = ring[i & (ring.length - 1)];
      if (call != null) {
        action.accept(call);
      }
    }
  }
}
