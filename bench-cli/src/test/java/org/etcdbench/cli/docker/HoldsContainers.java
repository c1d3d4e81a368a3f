package org.etcdbench.cli.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.ChildOutput;
import org.etcdbench.testing.JavaProcess;

/** A process that tests kill while it holds two members in containers. */
final class HoldsContainers {
  private static final String READY = "ready";

  private HoldsContainers() {}

  /** Starts the process and kills it once its members are ready. */
  static void startAndKill(String image, Path workRoot) throws Exception {
    Process process =
        ChildOutput.start(
            new ProcessBuilder(
                JavaProcess.command(HoldsContainers.class, image, workRoot.toString())));
    try {
      BufferedReader output = process.inputReader();
      assertThat(output.readLine()).isEqualTo(READY);
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
  }

  /** Takes the image and the work root. */
  public static void main(String[] args) throws Exception {
    DockerSettings settings =
        new DockerSettings(
            new EtcdImage(args[0]),
            List.of(),
            Path.of(args[1]),
            Path.of(args[1], "failed"),
            null,
            VersionPrefix.ANY,
            CpuDemand.of(CpuShare.Rule.SHARED, 1),
            Map.of());
    try (DockerClusters clusters =
            DockerClusters.prepare(settings, System.getenv(), Time.SYSTEM, line -> {});
        Cluster cluster = clusters.open(2, "held")) {
      System.out.println(cluster.endpoints().size() == 2 ? READY : "no members");
      System.in.read();
    }
  }
}
