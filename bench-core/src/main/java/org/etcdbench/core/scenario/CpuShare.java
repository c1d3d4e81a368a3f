package org.etcdbench.core.scenario;

import java.math.BigDecimal;
import java.util.OptionalDouble;

/** How much of this machine's CPUs each managed member may use. */
public sealed interface CpuShare {

  /** How it is written in profiles and on the command line. */
  String label();

  /** Shares that follow from the machine and the sizes to compare. */
  enum Rule implements CpuShare {
    /** The same for every member at every size. */
    EQUAL("equal"),
    /** No limit: members take what the others leave. */
    SHARED("shared");

    private final String label;

    Rule(String label) {
      this.label = label;
    }

    @Override
    public String label() {
      return label;
    }
  }

  /**
   * A number of CPUs.
   *
   * @param count at least {@link #LEAST}
   */
  record Cpus(double count) implements CpuShare {
    /** A leader with less has under 5 ms for the work of a heartbeat every 100 ms. */
    public static final double LEAST = 0.05;

    public Cpus {
      if (!(count >= LEAST && count < Double.POSITIVE_INFINITY)) {
        throw new IllegalArgumentException(
            "member-cpus must be >= "
                + LEAST
                + " so that members can send heartbeats on time, got: "
                + count);
      }
    }

    @Override
    public String label() {
      return BigDecimal.valueOf(count).stripTrailingZeros().toPlainString();
    }
  }

  /**
   * Reads what {@link #label} writes.
   *
   * @throws IllegalArgumentException if it is none of these, or a number too small
   */
  static CpuShare parse(String text) {
    for (Rule rule : Rule.values()) {
      if (rule.label().equals(text)) {
        return rule;
      }
    }
    OptionalDouble cpus = Quantities.cpus(text);
    if (cpus.isEmpty()) {
      throw new IllegalArgumentException(
          "member-cpus must be equal, shared or a number of CPUs like 0.5 or 500m, got: '"
              + text
              + "'");
    }
    return new Cpus(cpus.getAsDouble());
  }
}
