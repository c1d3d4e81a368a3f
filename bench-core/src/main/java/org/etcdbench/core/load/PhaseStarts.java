package org.etcdbench.core.load;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.time.Time;

/** Wraps a phased load and announces the start of each named phase. */
final class PhaseStarts implements LoadLoop {
  private static final Duration PRECISION = Duration.ofMillis(100);

  private final Time time;
  private final LoadLoop load;
  private final Deque<Phase> coming;
  private final Consumer<String> listener;

  PhaseStarts(Time time, LoadLoop load, List<Phase> phases, Consumer<String> listener) {
    this.time = time;
    this.load = load;
    this.coming = new ArrayDeque<>(phases);
    this.listener = listener;
  }

  @Override
  public List<LoopResult> run() {
    long startedNs = time.nanoTime();
    Collector collector =
        Collector.start(time, PRECISION, () -> announce(time.nanoTime() - startedNs));
    try {
      return load.run();
    } finally {
      collector.close();
    }
  }

  private void announce(long elapsedNs) {
    while (!coming.isEmpty() && coming.getFirst().at().toNanos() <= elapsedNs) {
      coming.removeFirst().named().ifPresent(listener);
    }
  }
}
