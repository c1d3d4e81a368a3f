package org.etcdbench.core.result;

import static com.google.common.base.Preconditions.checkArgument;
import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.time.Duration;
import org.etcdbench.core.scenario.PeerDelay;
import org.jspecify.annotations.Nullable;

/**
 * The network delay added between managed members to simulate multiple zones.
 *
 * @param askedMs the requested additional round trip time
 * @param jitterMs the maximum random delay on top of that; 0 for none
 * @param reachedMs the measured median addition; null if there was no peer traffic
 * @param relayCpuPct the relay's CPU usage, in percent of one CPU
 */
public record PeerDelayResult(
    double askedMs, double jitterMs, @Nullable Double reachedMs, double relayCpuPct) {

  public PeerDelayResult {
    checkArgument(
        askedMs > 0 && jitterMs >= 0 && relayCpuPct >= 0,
        "askedMs must be > 0, jitterMs and relayCpuPct >= 0, got: %s, %s, %s",
        askedMs,
        jitterMs,
        relayCpuPct);
  }

  /** Returns the requested delay, such as {@code 1ms} or {@code 1ms + up to 0.2ms}. */
  public String asked() {
    return new PeerDelay(time(askedMs), time(jitterMs)).label();
  }

  private static Duration time(double ms) {
    return Duration.ofNanos(Math.round(ms * NS_PER_MS));
  }
}
