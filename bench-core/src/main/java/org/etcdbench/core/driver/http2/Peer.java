package org.etcdbench.core.driver.http2;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings for calls to one server.
 *
 * @param authority the host and port
 * @param maxStreams the number of calls after which a connection is replaced
 * @param token supplies each call's auth token, or null; the same instance until it changes
 */
public record Peer(
    String authority, boolean tls, int maxStreams, Supplier<@Nullable String> token) {
  /** The number of client stream IDs on an HTTP/2 connection. */
  public static final int ALL_STREAMS = 1 << 30;

  public Peer {
    if (maxStreams < 1 || maxStreams > ALL_STREAMS) {
      throw new IllegalArgumentException(
          "maxStreams must be from 1 to " + ALL_STREAMS + ", got: " + maxStreams);
    }
  }
}
