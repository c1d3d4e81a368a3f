package org.etcdbench.core.load.schedule;

import static org.etcdbench.core.util.Units.NS_PER_S;

import org.etcdbench.core.scenario.Phase;

/**
 * Maps request counts to times within one phase: ½at² + bt = x, so t = 2x / (b + √(b² + 2ax)).
 *
 * <p>A rising ramp is solved backwards from its end, so that a ≤ 0. The numerator then grows and
 * the denominator shrinks with x, which keeps times monotonic in floating point. This form also
 * avoids cancellation for small slopes.
 */
final class PhaseRamp {

  private final long beginNs;
  private final long lastNs;
  private final double lengthNs;
  private final double requests;
  private final boolean rising;
  private final double greaterPerSec;
  private final double doubleFall;

  PhaseRamp(Phase phase) {
    beginNs = phase.at().toNanos();
    lastNs = phase.end().toNanos() - 1;
    lengthNs = phase.length().toNanos();
    double seconds = lengthNs / NS_PER_S;
    double from = phase.fromPerSec();
    double to = phase.toPerSec();
    requests = (from + to) / 2 * seconds;
    rising = to > from;
    greaterPerSec = Math.max(from, to);
    doubleFall = 2 * Math.abs(to - from) / seconds;
  }

  /** Returns the time since load start after x requests of this phase, clamped to the phase. */
  long ns(double x) {
    double afterNs = rising ? lengthNs - fallingNs(requests - x) : fallingNs(x);
    return Math.min(beginNs + Math.max(Math.round(afterNs), 0), lastNs);
  }

  private double fallingNs(double x) {
    if (doubleFall == 0) {
      return x * NS_PER_S / greaterPerSec;
    }
    double left = Math.max(greaterPerSec * greaterPerSec - doubleFall * x, 0);
    return 2 * x * NS_PER_S / (greaterPerSec + Math.sqrt(left));
  }
}
