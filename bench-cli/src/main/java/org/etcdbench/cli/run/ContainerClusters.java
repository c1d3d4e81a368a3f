package org.etcdbench.cli.run;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.console.Version;
import org.etcdbench.cli.docker.DockerClusters;
import org.etcdbench.cli.docker.DockerSettings;
import org.etcdbench.cli.docker.EtcdImage;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.runner.Site;
import org.jspecify.annotations.Nullable;

/**
 * Prepares clusters in containers, if that optional module is installed.
 *
 * @param image the value of {@code --image}
 * @param version the value of {@code --etcd-version}
 */
record ContainerClusters(
    Optional<String> image, Optional<String> version, Surroundings surroundings)
    implements Site.Containers.Factory {

  @Override
  public ClusterProvider prepare(
      Plan plan,
      boolean compacts,
      Path failedLogs,
      @Nullable LocalSecurity security,
      Consumer<String> progress)
      throws ClusterException, InterruptedException {
    if (ContainerClusters.class.getResource("/org/testcontainers/Testcontainers.class") == null) {
      throw new UsageException(
          "--cluster docker requires the containers module: unpack etcd-bench-"
              + Version.text()
              + "-containers.tar.gz where you unpacked etcd-bench, or install the package etcd-bench-containers");
    }
    try {
      EtcdImage etcd = new EtcdImage(image(plan, compacts));
      progress.accept("etcd from image " + etcd.name());
      return DockerClusters.prepare(
          new DockerSettings(
              etcd,
              plan.etcdArgs(),
              EtcdBinaries.defaultCacheDir(surroundings.environment()).resolve("docker"),
              failedLogs,
              security,
              image.isPresent() ? VersionPrefix.parse(plan.etcdVersion()) : VersionPrefix.ANY,
              plan.cpuDemand(),
              plan.etcdEnv()),
          surroundings.environment(),
          surroundings.time(),
          progress);
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public String image(Plan plan, boolean compacts) {
    try {
      return image
          .map(EtcdImage::new)
          .orElseGet(() -> EtcdImage.ofVersion(version.orElse(versionOf(plan, compacts))))
          .name();
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public boolean imageIsNamed() {
    return image.isPresent();
  }

  private static String versionOf(Plan plan, boolean compacts) {
    return plan.etcdVersion().isEmpty() && compacts
        ? EtcdBinaries.COMPACTING_VERSION
        : plan.etcdVersion();
  }
}
