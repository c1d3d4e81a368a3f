package org.etcdbench.core.result;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * The CPU allocation of managed members.
 *
 * @param share the CPU limit per member, equal for all cluster sizes; null if unlimited
 * @param how a phrase explaining how the limit was enforced, or why there was none
 * @param method the tests that the share applied to; null if members simply shared all CPUs, and in
 *     older results, where a share applied to every test
 */
public record MemberCpus(@Nullable Double share, String how, @Nullable Method method) {

  /** The label for members without a CPU limit. */
  public static final String SHARED = "shared";

  /** Members share all CPUs because {@code member-cpus} is {@code shared}. */
  public static final MemberCpus SHARED_ON_REQUEST = new MemberCpus(null, "as requested", null);

  public MemberCpus {
    Objects.requireNonNull(how, "how is null");
    if (share != null && !(share > 0)) {
      throw new IllegalArgumentException("share must be > 0, got: " + share);
    }
  }

  /** Which tests a share applies to. */
  public enum Method {
    /** Every test, with a quota, because the user asked for this number of CPUs. */
    REQUESTED_QUOTA,
    /** Every test. Members have dedicated CPUs, so nothing throttles them. */
    DEDICATED,
    /** Throughput tests only, with a quota, one cluster size after the other. */
    ALTERNATING_QUOTA,
    /** Throughput tests only, with a quota, all cluster sizes at the same time. */
    SIMULTANEOUS_QUOTA,
    /**
     * Throughput tests of one member, on a CPU that it shares with the same member of the other
     * variants. All throughput tests load the variants at the same time.
     */
    SIDE_BY_SIDE
  }

  /** Whether throughput tests loaded the compared variants at the same time. */
  public boolean sideBySide() {
    return method == Method.SIDE_BY_SIDE;
  }

  /** Whether this test loaded the compared variants at the same time. */
  public boolean sideBySide(Scenario test) {
    return sideBySide() && test.saturates();
  }

  /** Whether members were meant to get equal shares, but the machine could not limit them. */
  public boolean unavailable() {
    return share == null && !sideBySide() && !equals(SHARED_ON_REQUEST);
  }

  /** Whether the share is enforced by stopping members, which adds to their latency. */
  public boolean throttles() {
    return share != null && method != Method.DEDICATED && method != Method.SIDE_BY_SIDE;
  }

  /** Whether the share applies to this test. In other tests, members share all CPUs. */
  public boolean appliesTo(Scenario test) {
    if (sideBySide()) {
      return share != null && test.saturates() && test.members() == 1;
    }
    return share != null && (!throughputTestsOnly() || test.saturates());
  }

  /** Whether the share is a quota that applies only to throughput tests. */
  public boolean throughputTestsOnly() {
    return method == Method.ALTERNATING_QUOTA || method == Method.SIMULTANEOUS_QUOTA;
  }

  /** The {@link #label} and the method, where that makes results incomparable. */
  String fingerprint() {
    if (sideBySide()) {
      return label() + " (side by side)";
    }
    String pairing = method == Method.SIMULTANEOUS_QUOTA ? "simultaneous" : "alternating";
    return label() + (throughputTestsOnly() ? " (" + pairing + " quota)" : "");
  }

  /** Returns the CPU limit per member; empty if members shared all CPUs. */
  public Optional<Double> equalShare() {
    return Optional.ofNullable(share);
  }

  /** Describes the allocation in a sentence without a final period. */
  public String sentence() {
    if (sideBySide()) {
      return "Throughput tests load all variants at the same time, " + how;
    }
    return share == null
        ? "Members share all CPUs: " + how
        : "Each member has "
            + label()
            + (share > 1 ? " CPUs" : " CPU")
            + (throughputTestsOnly() ? " in throughput tests" : "")
            + ", "
            + how;
  }

  /** The share as a number, or {@code shared}. */
  public String label() {
    return share == null ? SHARED : BigDecimal.valueOf(share).stripTrailingZeros().toPlainString();
  }
}
