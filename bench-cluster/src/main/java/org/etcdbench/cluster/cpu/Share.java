package org.etcdbench.cluster.cpu;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.MemberCpus;

/**
 * The CPU share of each member.
 *
 * @param cpus the number of CPUs, greater than 0
 * @param largest the size of the largest cluster
 * @param method determines which tests the share applies to
 */
record Share(double cpus, int largest, MemberCpus.Method method) {

  /**
   * The target CPU time per period. At the kernel's minimum of 1 ms, about the cost of one put, a
   * nearly idle member was throttled in 5% of periods.
   */
  private static final long QUOTA_US = 4_000;

  /** The longest period that the kernel allows. */
  private static final long MAX_PERIOD_US = 1_000_000;

  /** Returns a member's CPU time per period, in microseconds. */
  long quotaUs() {
    return Math.round(periodUs() * cpus);
  }

  /** Returns the period in microseconds, which bounds how long a throttled member waits. */
  long periodUs() {
    return Math.min(MAX_PERIOD_US, Math.max(QUOTA_US, Math.round(QUOTA_US / cpus)));
  }

  /** Formats the quota for display. */
  String text() {
    return ms(quotaUs()) + " ms per " + ms(periodUs()) + " ms";
  }

  private static String ms(long us) {
    return BigDecimal.valueOf(us, 3).stripTrailingZeros().toPlainString();
  }

  /**
   * Sets GOMAXPROCS to match the share at every cluster size. Go would otherwise count all of the
   * machine's CPUs and waste the quota on spinning threads.
   */
  List<String> withThreads(List<String> command) {
    List<String> whole = new ArrayList<>(List.of("env", "GOMAXPROCS=" + threads()));
    whole.addAll(command);
    return whole;
  }

  /** Returns the value of GOMAXPROCS. */
  int threads() {
    return (int) Math.max(1, Math.round(cpus));
  }

  /** The share as a result records it. */
  MemberCpus by(String how) {
    return new MemberCpus(cpus, how, method);
  }
}
