package org.etcdbench.core.result;

import static org.etcdbench.core.internal.Units.NS_PER_MS;

import java.time.Duration;
import org.etcdbench.core.scenario.PeerDelay;
import org.jspecify.annotations.Nullable;

/**
 * How far members of ours were kept from each other, as members in several zones are.
 *
 * @param askedMs by how much the way from one member to another and back was to be longer
 * @param jitterMs by how much more, at the most; 0 for none
 * @param reachedMs by how much it was longer at the median; null if nothing passed between members
 * @param relayCpuPct how much of one CPU it took to delay what passed, in percent
 */
public record PeerDelayResult(
    double askedMs, double jitterMs, @Nullable Double reachedMs, double relayCpuPct) {

  public PeerDelayResult {
    if (!(askedMs > 0 && jitterMs >= 0 && relayCpuPct >= 0)) {
      throw new IllegalArgumentException(
          "askedMs must be > 0, jitterMs and relayCpuPct >= 0, got: "
              + askedMs
              + ", "
              + jitterMs
              + ", "
              + relayCpuPct);
    }
  }

  /** What was asked for, such as {@code 1ms} or {@code 1ms + up to 0.2ms}. */
  public String asked() {
    return new PeerDelay(time(askedMs), time(jitterMs)).label();
  }

  private static Duration time(double ms) {
    return Duration.ofNanos(Math.round(ms * NS_PER_MS));
  }
}
