package org.etcdbench.core.driver.http2;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Coordinates reconnection among one event loop's channels to the same server. The first channel
 * retries every 100 ms, and the others reconnect as soon as it succeeds. Recovery is thus fast
 * without every channel polling at that rate.
 */
public final class Outage {
  private final Set<PinnedChannel> channels = new LinkedHashSet<>();

  /** Registers a disconnected channel, and returns whether it is the first. */
  boolean register(PinnedChannel channel) {
    channels.add(channel);
    return channels.iterator().next() == channel;
  }

  /** Records that a channel reconnected, and makes the others redial immediately. */
  void reconnected(PinnedChannel channel) {
    if (channels.remove(channel)) {
      List.copyOf(channels).forEach(PinnedChannel::dialNow);
    }
  }

  /** Removes a closed channel. */
  void forget(PinnedChannel channel) {
    channels.remove(channel);
  }
}
