package org.etcdbench.report.summary;

/** An effect of the test machine that a reader must not mistake for a property of etcd. */
public enum Mark {
  /** Members were paused by a CPU quota, which adds to the latency. */
  THROTTLED("(1)", "Latency includes pauses imposed by the CPU quota."),

  /** Sizes are compared, and the members of the larger cluster queue for the same cores. */
  SHARED_CPUS("(2)", "Members queue for the same CPUs, which favors the smaller cluster.");

  private final String symbol;
  private final String footnote;

  Mark(String symbol, String footnote) {
    this.symbol = symbol;
    this.footnote = footnote;
  }

  /** What stands next to a marked figure. */
  public String symbol() {
    return symbol;
  }

  /** The symbol and its explanation. */
  public String footnote() {
    return symbol + " " + footnote;
  }
}
