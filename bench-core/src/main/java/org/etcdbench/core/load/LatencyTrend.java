package org.etcdbench.core.load;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Median;

/**
 * Follows the response times through the window of an open load, which tells a growing queue from
 * requests that are merely slow. Both leave requests in flight at the end. Thread-safe.
 */
final class LatencyTrend {
  private static final int PARTS = 10;

  /** Only 0.2% of random orders have this few falling pairs among their 45 (Kendall's test). */
  private static final int MAX_FALLING_PAIRS = 7;

  /** Periodic syncs can imitate a smaller growth, if their period is close to a part's length. */
  private static final double MIN_GROWTH = 0.01;

  /** How much slower the end of a level window may be. */
  private static final double LEVEL_FACTOR = 1.25;

  private final OpenWindow.Span span;
  private final double partNs;
  private final List<Part> parts = Stream.generate(Part::new).limit(PARTS).toList();

  private static final class Part {
    private final LongAdder count = new LongAdder();
    private final DoubleAdder sumNs = new DoubleAdder();
    private final LongAccumulator maxNs = new LongAccumulator(Math::max, 0);
  }

  LatencyTrend(OpenWindow.Span span) {
    this.span = span;
    this.partNs = (span.toNs() - span.fromNs()) / (double) PARTS;
  }

  /** Adds a success that was due {@code dueNs} after the start of the load. */
  void add(long dueNs, long responseNs) {
    int index = (int) ((dueNs - span.fromNs()) / partNs);
    Part part = parts.get(Math.max(0, Math.min(PARTS - 1, index)));
    part.count.increment();
    part.sumNs.add((double) responseNs);
    part.maxNs.accumulate(responseNs);
  }

  /**
   * The seconds by which the response time grew in each second, as the Theil-Sen slope; 0 unless it
   * grew steadily. For a queue, this is the offered rate ÷ the served rate − 1.
   */
  double growth() {
    if (hasEmptyPart()) {
      return 0;
    }
    double[] meanNs =
        parts.stream().mapToDouble(part -> part.sumNs.sum() / part.count.sum()).toArray();
    DoubleStream.Builder pairs = DoubleStream.builder();
    for (int from = 0; from < PARTS; from++) {
      for (int to = from + 1; to < PARTS; to++) {
        pairs.add((meanNs[to] - meanNs[from]) / ((to - from) * partNs));
      }
    }
    double[] slopes = pairs.build().sorted().toArray();
    double median = Median.upper(slopes);
    return slopes[MAX_FALLING_PAIRS] > 0 && median >= MIN_GROWTH ? median : 0;
  }

  /** Whether every fifth of the window had a request about as slow as any in the last fifth. */
  boolean isLevel() {
    long[] maxNs =
        IntStream.range(0, PARTS / 2)
            .mapToLong(
                i -> Math.max(parts.get(2 * i).maxNs.get(), parts.get(2 * i + 1).maxNs.get()))
            .toArray();
    long lastNs = maxNs[maxNs.length - 1];
    return !hasEmptyPart() && Arrays.stream(maxNs).allMatch(ns -> lastNs <= LEVEL_FACTOR * ns);
  }

  private boolean hasEmptyPart() {
    return parts.stream().anyMatch(part -> part.count.sum() == 0);
  }
}
