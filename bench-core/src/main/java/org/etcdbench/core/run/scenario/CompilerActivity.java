package org.etcdbench.core.run.scenario;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.etcdbench.core.observe.GeneratorProbe;
import org.etcdbench.core.util.Units;

/**
 * Detects when JIT compilation has subsided under a load. A constant cost per request does not show
 * that, because a busy compiler is a constant cost too. Not thread-safe.
 */
final class CompilerActivity {
  /** In percent of one CPU. */
  private static final double SUBSIDED_PCT = 5;

  private final long spanNs;
  private final Deque<GeneratorProbe.Stretch> recent = new ArrayDeque<>();

  /**
   * Creates a detector.
   *
   * @param span how long the compilers must be nearly idle, since they work in bursts
   */
  CompilerActivity(Duration span) {
    this.spanNs = span.toNanos();
  }

  void add(GeneratorProbe.Stretch stretch) {
    recent.addLast(stretch);
    while (elapsedNs() - recent.getFirst().elapsedNs() >= spanNs) {
      recent.removeFirst();
    }
  }

  boolean subsided() {
    return elapsedNs() >= spanNs && recentPct() < SUBSIDED_PCT;
  }

  /** The compilers' share of one CPU during the last span. */
  double recentPct() {
    long compilationNs = recent.stream().mapToLong(GeneratorProbe.Stretch::compilationNs).sum();
    return Units.PERCENT * compilationNs / Math.max(1, elapsedNs());
  }

  private long elapsedNs() {
    return recent.stream().mapToLong(GeneratorProbe.Stretch::elapsedNs).sum();
  }
}
