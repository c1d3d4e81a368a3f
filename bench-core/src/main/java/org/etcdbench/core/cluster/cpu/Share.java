package org.etcdbench.core.cluster.cpu;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.MemberCpus;

/**
 * What each member gets.
 *
 * @param cpus CPUs that it can keep busy, greater than 0
 * @param largest size of the largest cluster
 * @param method which tests it applies to
 */
record Share(double cpus, int largest, MemberCpus.Method method) {

  /**
   * A quota is used up in one piece of this length. With the least that the kernel allows, 1 ms, a
   * nearly idle member was held back in one period of twenty, as a put takes it about as long.
   */
  private static final long QUOTA_US = 4_000;

  /** The longest period that the kernel allows. */
  private static final long LONGEST_PERIOD_US = 1_000_000;

  /** What a member may use in each period, in microseconds. */
  long quotaUs() {
    return Math.round(periodUs() * cpus);
  }

  /** How long it has to wait for more once it has used that up, at most, in microseconds. */
  long periodUs() {
    return Math.min(LONGEST_PERIOD_US, Math.max(QUOTA_US, Math.round(QUOTA_US / cpus)));
  }

  /** The quota, in words. */
  String text() {
    return ms(quotaUs()) + " ms per " + ms(periodUs()) + " ms";
  }

  private static String ms(long us) {
    return BigDecimal.valueOf(us, 3).stripTrailingZeros().toPlainString();
  }

  /**
   * Runs a command with as many threads as it has CPUs, also at the smaller size. Go would count
   * those of the machine, and spend the share on threads that look for work.
   */
  List<String> withThreads(List<String> command) {
    List<String> whole = new ArrayList<>(List.of("env", "GOMAXPROCS=" + threads()));
    whole.addAll(command);
    return whole;
  }

  /** Threads that run Go code at a time. */
  int threads() {
    return (int) Math.max(1, Math.round(cpus));
  }

  /** The share as a result records it. */
  MemberCpus by(String how) {
    return new MemberCpus(cpus, how, method);
  }
}
