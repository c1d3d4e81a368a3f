package org.etcdbench.api.runner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.binary.EtcdBinary;
import org.etcdbench.core.cluster.local.LocalSecurity;
import org.etcdbench.core.cluster.local.WorkDirectory;
import org.etcdbench.core.cluster.ssh.HostNeeds;
import org.etcdbench.core.cluster.ssh.SshClusters;
import org.etcdbench.core.cluster.ssh.SshMembers;
import org.etcdbench.core.cluster.ssh.SshSettings;
import org.etcdbench.core.result.HostSetup;

/** Runs the preflight of hosts by itself. */
public final class HostInspection {
  private HostInspection() {}

  /**
   * Checks and measures the hosts, and leaves nothing on them but the cached binary.
   *
   * @throws ClusterException with every problem of every host
   */
  public static HostSetup of(
      SshSettings settings, LocalEtcd etcd, boolean tls, SshClusters.Context context)
      throws ClusterException, InterruptedException {
    Map<String, String> environment = context.environment();
    EtcdBinary binary = etcd.find("", environment, context.progress());
    Path root = LocalEtcd.ANY.workRoot(environment);
    try (WorkDirectory work = WorkDirectory.create(root, WorkDirectory.Estate.NOTHING);
        SshClusters clusters =
            SshClusters.connect(
                settings,
                new SshMembers(
                    binary,
                    etcd.chosenByPath(environment),
                    List.of(),
                    List.of(),
                    tls ? new LocalSecurity(true, false, work.path()) : null,
                    work.path()),
                HostNeeds.NONE,
                1,
                context)) {
      return clusters.hosts().orElseThrow();
    } catch (IOException e) {
      throw new ClusterException("cannot use the directory " + root + ": " + e.getMessage(), e);
    }
  }
}
