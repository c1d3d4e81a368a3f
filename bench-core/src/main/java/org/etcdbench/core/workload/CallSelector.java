package org.etcdbench.core.workload;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.SplitMix64;

/** Selects the call of a mix as a function of the request index. Immutable. */
final class CallSelector {
  /** 2⁶⁴ ÷ the golden ratio, whose multiples form an evenly spread Weyl sequence. */
  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  /** The precision of a double's significand. */
  private static final int FRACTION_BITS = 53;

  /** Cumulative call shares for each phase. */
  private final double[][] upTo;

  private final boolean random;
  private final long seed;

  CallSelector(Scenario scenario, Mix mix) {
    List<Phase> phases = scenario.phases();
    this.upTo =
        phases.isEmpty()
            ? new double[][] {cumulated(mix, Call::weight)}
            : phases.stream().map(p -> cumulated(mix, p::weight)).toArray(double[][]::new);
    // Random selection keeps each call's arrivals a Poisson process.
    this.random = scenario.load() instanceof OpenLoad open && open.arrival() == Arrival.POISSON;
    this.seed = scenario.data().seed();
  }

  private static double[] cumulated(Mix mix, ToDoubleFunction<Call> weight) {
    double[] sums = mix.calls().stream().mapToDouble(weight).toArray();
    Arrays.parallelPrefix(sums, Double::sum);
    double all = sums[sums.length - 1];
    return Arrays.stream(sums).map(sum -> sum / all).toArray();
  }

  /** Returns the index of the mix call to use for a request. */
  int kindAt(long index, int phase) {
    double[] ends = upTo[phase];
    long bits = random ? SplitMix64.at(~seed, index) : seed + index * GOLDEN;
    double at = (bits >>> (Long.SIZE - FRACTION_BITS)) / (double) (1L << FRACTION_BITS);
    int kind = 0;
    while (at >= ends[kind]) {
      kind++;
    }
    return kind;
  }
}
