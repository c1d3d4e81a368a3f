package org.etcdbench.cluster;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.etcdbench.cluster.binary.EtcdctlForTests;
import org.etcdbench.cluster.binary.PackagesForTests;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.EtcdVersions;

/**
 * Fills the cache before a tier's integration tests start, so that no download counts against a
 * test's time limit. If a program is unavailable, the tests that need it report that.
 */
public final class Downloads {
  private static final int ATTEMPTS = 3;
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private Downloads() {}

  /** The only argument is the tier, as in the property {@code tests.tier}. */
  public static void main(String[] args) throws InterruptedException {
    fetch("etcd " + EtcdVersions.DEFAULT, () -> EtcdForTests.version(EtcdVersions.DEFAULT));
    if (args[0].equals("system")) {
      for (String version : EtcdVersions.OTHERS) {
        fetch("etcd " + version, () -> EtcdForTests.version(version));
      }
      fetch("etcdctl", EtcdctlForTests::find);
      fetch("Prometheus", () -> PackagesForTests.program("prometheus", "prometheus"));
    }
  }

  private static void fetch(String name, Callable<?> download) throws InterruptedException {
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      try {
        download.call();
        return;
      } catch (Exception e) {
        System.err.printf(
            "Cannot get %s (attempt %d of %d): %s%n", name, attempt, ATTEMPTS, e.getMessage());
      }
      if (attempt < ATTEMPTS) {
        Time.SYSTEM.sleep(PAUSE);
      }
    }
  }
}
