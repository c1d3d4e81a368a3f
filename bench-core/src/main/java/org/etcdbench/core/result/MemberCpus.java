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
 * @param method the tests that the share applied to; null without a share, and in older results,
 *     where it applied to every test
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

  /** Creates an allocation without a recorded method. */
  public MemberCpus(@Nullable Double share, String how) {
    this(share, how, null);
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
    SIMULTANEOUS_QUOTA
  }

  /** Whether the share is enforced by stopping members, which adds to their latency. */
  public boolean throttles() {
    return share != null && method != Method.DEDICATED;
  }

  /** Whether the share applies to this test. In other tests, members share all CPUs. */
  public boolean appliesTo(Scenario test) {
    return share != null && (!throughputTestsOnly() || test.saturates());
  }

  /** Whether the share is a quota that applies only to throughput tests. */
  public boolean throughputTestsOnly() {
    return method == Method.ALTERNATING_QUOTA || method == Method.SIMULTANEOUS_QUOTA;
  }

  /** The {@link #label} and the method, where that makes results incomparable. */
  String fingerprint() {
    String pairing = method == Method.SIMULTANEOUS_QUOTA ? "simultaneous" : "alternating";
    return label() + (throughputTestsOnly() ? " (" + pairing + " quota)" : "");
  }

  /** Returns the CPU limit per member; empty if members shared all CPUs. */
  public Optional<Double> equalShare() {
    return Optional.ofNullable(share);
  }

  /** Describes the allocation in a sentence without a final period. */
  public String sentence() {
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
