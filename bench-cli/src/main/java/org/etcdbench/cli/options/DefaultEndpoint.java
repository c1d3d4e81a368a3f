package org.etcdbench.cli.options;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.existing.ClusterUse;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;

/** Guards the address that the original uses by default. On a control plane it is production. */
public final class DefaultEndpoint {
  private DefaultEndpoint() {}

  /**
   * Refuses a cluster unless it is known to hold only the keys of etcd-bench.
   *
   * @throws UsageException with the option that selects the cluster nevertheless
   */
  public static void requireUnused(URI url, Access access, Time time) throws InterruptedException {
    String option = "--endpoints=" + url.getAuthority();
    Optional<ClusterUse.Evidence> use;
    try {
      use =
          ClusterUse.find(
              List.of(Endpoint.of(url)), MemberPages.atClientUrls(Map.of()), access, time);
    } catch (ClusterException e) {
      throw new UsageException(
          "without --endpoints, the cluster at the default address must be empty, which could not be checked: "
              + e.getMessage()
              + ". Name a cluster, as in "
              + option
              + ", or start one with --members=3");
    }
    if (use.isPresent()) {
      throw new UsageException(
          "the cluster at the default address "
              + use.get().text()
              + ", so it may be in production; to load it anyway, add "
              + option);
    }
  }
}
