package org.etcdbench.cli.docker;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.jspecify.annotations.Nullable;

/**
 * Settings for members in containers.
 *
 * @param args additional etcd arguments for every member
 * @param workRoot the directory of the locks that show whether a container's owner is alive
 * @param failedLogs the directory for the logs of members that failed to start
 * @param security TLS and authentication settings; null for neither
 * @param version the etcd version that the image must contain
 * @param demand the members' CPU requirements
 * @param env extra environment variables of every member
 */
public record DockerSettings(
    EtcdImage image,
    List<String> args,
    Path workRoot,
    Path failedLogs,
    @Nullable LocalSecurity security,
    VersionPrefix version,
    CpuDemand demand,
    Map<String, String> env) {
  public DockerSettings {
    Objects.requireNonNull(image, "image is null");
    Objects.requireNonNull(workRoot, "workRoot is null");
    Objects.requireNonNull(failedLogs, "failedLogs is null");
    Objects.requireNonNull(version, "version is null");
    Objects.requireNonNull(demand, "demand is null");
    args = List.copyOf(args);
    env = Map.copyOf(env);
  }

  /** The requested CPU share per member. */
  public CpuShare cpus() {
    return demand.asked();
  }

  Optional<LocalSecurity> secured() {
    return Optional.ofNullable(security);
  }
}
