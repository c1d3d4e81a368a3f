package org.etcdbench.report.summary;

import java.util.Set;
import java.util.stream.Collectors;

/** An effect of the test machine that a reader must not mistake for a property of etcd. */
public enum Mark {
  /** Members were paused by a CPU quota, which adds to the latency. */
  THROTTLED("(q)", "Latency includes pauses imposed by the CPU quota."),

  /** Sizes are compared, and the members of the larger cluster queue for the same cores. */
  SHARED_CPUS("(*)", "Members queue for the same CPUs, which favors the smaller cluster.");

  private final String symbol;
  private final String explanation;

  Mark(String symbol, String explanation) {
    this.symbol = symbol;
    this.explanation = explanation;
  }

  /** The symbol that is printed next to a marked figure. */
  public String symbol() {
    return symbol;
  }

  /** A sentence that describes the effect. */
  public String explanation() {
    return explanation;
  }

  /** Joins the symbols of the marks, in declaration order. */
  public static String symbols(Set<Mark> marks) {
    return marks.stream().sorted().map(Mark::symbol).collect(Collectors.joining(" "));
  }

  /** The symbol and its explanation. */
  public String footnote() {
    return symbol + " " + explanation;
  }
}
