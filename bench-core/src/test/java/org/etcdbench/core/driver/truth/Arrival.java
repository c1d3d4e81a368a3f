package org.etcdbench.core.driver.truth;

import com.google.protobuf.ByteString;

/**
 * A received request, as passed to a {@link Program}.
 *
 * @param number the zero-based request number under the current program
 * @param readNs when the server read the last byte
 * @param startNs the start of the delay: {@code readNs}, or the client's send time
 */
public record Arrival(long number, long readNs, long startNs, ByteString key) {

  Arrival numbered(long other) {
    return new Arrival(other, readNs, startNs, key);
  }

  /** Returns a copy whose delay starts at another time. */
  Arrival startingAt(long otherNs) {
    return new Arrival(number, readNs, otherNs, key);
  }

  /** Schedules the reply for {@code delayNs} after {@code startNs}. */
  public Step after(long delayNs, Reply reply) {
    return new Step(startNs, startNs + delayNs, reply);
  }
}
