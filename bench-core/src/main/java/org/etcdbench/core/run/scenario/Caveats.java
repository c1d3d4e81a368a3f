package org.etcdbench.core.run.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.core.driver.LoadTls;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.FileSystemTypes;

/** Finds properties of a cluster that limit what its measurements mean. */
public final class Caveats {
  private Caveats() {}

  public static List<Finding> of(ClusterProvider clusters, Cluster cluster, Scenario scenario) {
    List<Finding> caveats = new ArrayList<>();
    cluster
        .sharedHost()
        .ifPresent(shared -> caveats.add(new Finding(Code.SHARED_HOST, shared.text())));
    String fileSystem = clusters.dataFileSystem();
    clusters.hosts().flatMap(Caveats::unequal).ifPresent(caveats::add);
    if (FileSystemTypes.inMemory(fileSystem)) {
      caveats.add(
          new Finding(
              Code.DATA_IN_MEMORY,
              "the members' data is on " + fileSystem + ", so fsync does not reach a disk"));
    }
    if (scenario.driver() == DriverKind.LOOPBACK) {
      caveats.add(
          new Finding(
              Code.NO_MEMBERS,
              "no requests were sent to etcd: the results measure only the load generator"));
    }
    if (scenario.driver() != DriverKind.OTHER) {
      LoadTls.fallback(LoadTls.of(cluster)).ifPresent(caveats::add);
    }
    return caveats;
  }

  private static Optional<Finding> unequal(HostSetup hosts) {
    List<String> differences = hosts.differences();
    return differences.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Finding(
                Code.HOSTS_DIFFER, "the hosts differ in " + String.join(", and in ", differences)));
  }
}
