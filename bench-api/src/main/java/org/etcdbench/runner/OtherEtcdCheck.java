package org.etcdbench.runner;

import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.local.OtherEtcd;

/** Refuses to start members on a machine whose CPUs and disk serve a real etcd. */
public final class OtherEtcdCheck {
  /** Overrides the check where there is no option, as in a project's JUnit tests. */
  private static final String VARIABLE = "ETCD_BENCH_ALLOW_OTHER_ETCD";

  private OtherEtcdCheck() {}

  /**
   * Checks this machine.
   *
   * @throws RunRefusedException if another etcd listens beyond loopback
   */
  public static void require(Map<String, String> environment) {
    Optional<String> other =
        Boolean.parseBoolean(environment.get(VARIABLE)) ? Optional.empty() : OtherEtcd.find();
    if (other.isPresent()) {
      throw new RunRefusedException(
          "another etcd is running on this machine ("
              + other.get()
              + "), and local members would slow it down; to measure that etcd, use --endpoints; to start members anyway, add --allow-other-etcd or set "
              + VARIABLE
              + "=true");
    }
  }
}
