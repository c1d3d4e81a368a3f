package org.etcdbench.cli.docker;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.cluster.binary.VersionPrefix;
import org.etcdbench.core.cluster.local.LocalSecurity;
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

  /** Creates settings without extra environment variables. */
  public DockerSettings(
      EtcdImage image,
      List<String> args,
      Path workRoot,
      Path failedLogs,
      @Nullable LocalSecurity security,
      VersionPrefix version,
      CpuDemand demand) {
    this(image, args, workRoot, failedLogs, security, version, demand, Map.of());
  }

  /** For one cluster at a time, with at most {@code largest} members. */
  public DockerSettings(
      EtcdImage image,
      List<String> args,
      Path workRoot,
      Path failedLogs,
      @Nullable LocalSecurity security,
      VersionPrefix version,
      CpuShare cpus,
      int largest) {
    this(image, args, workRoot, failedLogs, security, version, CpuDemand.of(cpus, largest));
  }

  /** Creates settings without CPU limits. */
  public DockerSettings(
      EtcdImage image,
      List<String> args,
      Path workRoot,
      Path failedLogs,
      @Nullable LocalSecurity security,
      VersionPrefix version) {
    this(image, args, workRoot, failedLogs, security, version, CpuShare.Rule.SHARED, 1);
  }

  /** Creates settings that accept any etcd version. */
  public DockerSettings(
      EtcdImage image,
      List<String> args,
      Path workRoot,
      Path failedLogs,
      @Nullable LocalSecurity security) {
    this(image, args, workRoot, failedLogs, security, VersionPrefix.ANY);
  }

  /** Creates settings without TLS or authentication. */
  public DockerSettings(EtcdImage image, List<String> args, Path workRoot, Path failedLogs) {
    this(image, args, workRoot, failedLogs, null);
  }

  /** The requested CPU share per member. */
  public CpuShare cpus() {
    return demand.asked();
  }

  /** The size of the largest cluster. */
  public int largest() {
    return demand.largest();
  }

  Optional<LocalSecurity> secured() {
    return Optional.ofNullable(security);
  }
}
