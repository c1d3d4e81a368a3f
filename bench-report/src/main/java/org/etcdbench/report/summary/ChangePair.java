package org.etcdbench.report.summary;

import java.util.Optional;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.InvocationError;

/**
 * The change of one test between two cluster sizes, in each of two results.
 *
 * @param source the result of {@code reference}
 */
public record ChangePair(TestChange subject, TestChange reference, SizeChanges.Side source) {
  private static final double Z_95 = 1.96;

  /** The margin of a logarithmic change between two single runs, each its own invocation. */
  private static final double SINGLE_RUN_MARGIN =
      Z_95 * Math.sqrt(2) * InvocationError.LOG_DEVIATION;

  /** How the subject's change compares with the reference's. */
  public enum Decision {
    BETTER,
    WORSE,
    /** The changes differ by no more than their margins allow, or the reference cannot tell. */
    UNCLEAR
  }

  /** How much the subject's larger cluster loses, compared with the reference's. */
  enum Loss {
    LARGER,
    SIMILAR,
    SMALLER,
    /** The reference is only an upper bound, or too uncertain. */
    UNKNOWN
  }

  Loss loss() {
    HeadlineChange own = subject.change();
    HeadlineChange other = reference.change();
    double difference = Math.log(own.ratio() / other.ratio());
    boolean differs =
        Math.abs(difference)
            > Math.hypot(margin(own, difference < 0), margin(other, difference > 0));
    if (isBound() && other.interval().isEmpty()) {
      return Loss.UNKNOWN;
    }
    if (differs && subject.slowdown() > reference.slowdown()) {
      return Loss.LARGER;
    }
    if (isBound() || (!differs && reference.isUnknown())) {
      return Loss.UNKNOWN;
    }
    return differs ? Loss.SMALLER : Loss.SIMILAR;
  }

  /** The size of a simulated delay is arbitrary, so it does not matter if CPUs add to its cost. */
  public boolean isBound() {
    return reference.sharedCpus() && !source.hasSlowMembers();
  }

  /** Whether the reference's change says nothing about the subject's. */
  public boolean isUnknown() {
    return loss() == Loss.UNKNOWN && reference.isUnknown();
  }

  public Decision decision() {
    if (loss() == Loss.SIMILAR || loss() == Loss.UNKNOWN) {
      return Decision.UNCLEAR;
    }
    return Change.good(
            subject.change().metric(), subject.change().ratio() / reference.change().ratio())
        ? Decision.BETTER
        : Decision.WORSE;
  }

  /** The logarithmic distance from a ratio to one end of its interval. */
  private static double margin(HeadlineChange change, boolean upwards) {
    return change
        .interval()
        .map(ends -> Math.abs(Math.log((upwards ? ends.high() : ends.low()) / change.ratio())))
        .orElse(SINGLE_RUN_MARGIN);
  }

  /**
   * The part of the subject's added time per request that equal members have too.
   *
   * @param fraction from 0 to 1
   * @param atMost whether it comes from the unfavorable end of the reference's interval
   */
  public record Share(double fraction, boolean atMost) {
    /** Such as {@code about 7%}. */
    public String text() {
      return fraction == 0
          ? "none"
          : (atMost ? "at most " : "about ") + Units.percent(Math.max(1, 100 * fraction), 0);
    }
  }

  /**
   * Empty unless the subject loses more than equal members. Times add up, whereas losses of
   * throughput do not, so the share is the same for a table of throughputs and one of latencies.
   */
  public Optional<Share> share() {
    if (source.hasSlowMembers() || !subject.isLoss() || loss() != Loss.LARGER) {
      return Optional.empty();
    }
    Optional<Double> bound =
        reference
            .worstRatio()
            .filter(any -> isBound() || !reference.change().change().significant());
    double added = reference.slowdown(bound.orElse(reference.change().ratio())) - 1;
    return Optional.of(new Share(Math.max(0, added / (subject.slowdown() - 1)), bound.isPresent()));
  }
}
