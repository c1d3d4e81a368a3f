package org.etcdbench.report.internal.view.pprof;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The cumulative share of each function: that of the call stacks in which it appears. */
record Shares(List<Stack> stacks, double samples, Map<String, Double> samplesByFunction) {

  /** A call stack, with its value divided by the sampling period. */
  record Stack(Set<String> functions, double samples) {}

  static Shares of(List<Stack> stacks) {
    Map<String, Double> byFunction = new HashMap<>();
    for (Stack stack : stacks) {
      stack.functions().forEach(name -> byFunction.merge(name, stack.samples(), Double::sum));
    }
    return new Shares(stacks, stacks.stream().mapToDouble(Stack::samples).sum(), byFunction);
  }

  /** Returns a fraction from 0 to 1. */
  double share(String function) {
    return samples > 0 ? samplesByFunction.getOrDefault(function, 0.0) / samples : 0;
  }

  /** Removes the call stacks in which a function appears. */
  Shares without(String function) {
    return of(stacks.stream().filter(stack -> !stack.functions().contains(function)).toList());
  }
}
