package org.etcdbench.report.scaleout;

import java.util.List;
import java.util.Optional;
import org.etcdbench.report.summary.FaultTolerance;

/**
 * The answer to a prediction without a plan: whether any member is slow, and what to do about it.
 *
 * @param diagnosis the slow members and their times, or that there is none, as sentences
 * @param options the present cluster, and then the changes; empty if no member is slow
 */
public record Advice(String diagnosis, List<Option> options) {
  public Advice {
    options = List.copyOf(options);
  }

  /** What an option changes, from the least effort to the most. */
  public enum Effort {
    NONE,
    MEMBERSHIP,
    HARDWARE
  }

  /** How an option ranks; see {@link Recommendation}. */
  public enum Rank {
    RECOMMENDED,
    BEST_WITHOUT_HARDWARE,
    OTHER
  }

  /**
   * One row of the table of options.
   *
   * @param action such as {@code Remove m4 and m5}
   * @param meanMs of writes; empty if it is withheld. A measured mean is both ends of its range
   * @param targets in the order in which they were given
   */
  public record Option(
      String action,
      int members,
      Effort effort,
      Optional<Forecast.Range> meanMs,
      List<TargetCheck> targets,
      Rank rank) {
    public Option {
      targets = List.copyOf(targets);
    }

    public int failuresTolerated() {
      return FaultTolerance.tolerated(members);
    }

    public boolean recommended() {
      return rank == Rank.RECOMMENDED;
    }

    /** Whether it is the choice among the options that need no new hardware. */
    public boolean isBestWithoutHardware() {
      return rank == Rank.BEST_WITHOUT_HARDWARE || (recommended() && effort != Effort.HARDWARE);
    }

    Option ranked(Rank other) {
      return new Option(action, members, effort, meanMs, targets, other);
    }
  }

  /** The present cluster. Requires options. */
  public Option now() {
    return options.get(0);
  }

  Optional<Option> ranked(Rank rank) {
    return options.stream().filter(one -> one.rank() == rank).findFirst();
  }
}
