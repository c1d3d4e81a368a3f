package org.etcdbench.core.scenario;

import static com.google.common.base.Preconditions.checkArgument;

import java.math.BigDecimal;
import java.util.OptionalDouble;

/** How much of this machine's CPUs each managed member may use. */
public sealed interface CpuShare {

  /** Returns the value as written in profiles and on the command line. */
  String label();

  /** Shares that follow from the machine and the sizes to compare. */
  enum Rule implements CpuShare {
    /** An equal share for every member at every cluster size. */
    EQUAL("equal"),
    /** No limit; members compete for all CPUs. */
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
    /** The minimum share, which gives a leader 5 ms of CPU per 100 ms heartbeat interval. */
    public static final double LEAST = 0.05;

    public Cpus {
      checkArgument(
          count >= LEAST && count < Double.POSITIVE_INFINITY,
          "member-cpus must be >= %s so that members can send heartbeats on time, got: %s",
          LEAST,
          count);
    }

    @Override
    public String label() {
      return BigDecimal.valueOf(count).stripTrailingZeros().toPlainString();
    }
  }

  /**
   * Parses a {@link #label}.
   *
   * @throws IllegalArgumentException if the text is malformed or the share is too small
   */
  static CpuShare parse(String text) {
    for (Rule rule : Rule.values()) {
      if (rule.label().equalsIgnoreCase(text)) {
        return rule;
      }
    }
    OptionalDouble cpus = Quantities.cpus(text);
    checkArgument(
        !cpus.isEmpty(),
        "member-cpus must be equal, shared or a number of CPUs like 0.5 or 500m, got: '%s'",
        text);
    return new Cpus(cpus.getAsDouble());
  }
}
