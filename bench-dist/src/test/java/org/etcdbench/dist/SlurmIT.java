package org.etcdbench.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script of {@code workers --slurm}, on a real Slurm. */
@SystemTest
class SlurmIT {
  private static final int EACH = 1600;

  @TempDir private Path directory;

  @Test
  void fourNodesSendOneLoadASlowOneIsRecordedAndALostOneEndsItForAll() throws Exception {
    Files.writeString(
        directory.resolve("mine.yaml"),
        "{ runs: 1, generator-warmup: 0s, stop-if: never, warmup: { iterations: 0 },"
            + " measurement: { iterations: 1, time: 4s },"
            + " scenarios: [{ operation: put, conns: 4, rate: 400, value-size: [1, 2, 3, 4] }] }");
    try (Slurm slurm = new Slurm(directory);
        LocalClusters clusters = EtcdForTests.clusters("slurm");
        Cluster cluster = clusters.open(1, "slurm")) {
      Process job =
          slurm.start(
              "sh",
              "-c",
              "\"$0\" workers --slurm 4 mine.yaml --endpoints \"$1\" -- --yes | sbatch --output=log --open-mode=append"
                  + " && while squeue -h | grep -q .; do sleep 0.5; done",
              Path.of("target/program/etcd-bench").toAbsolutePath().toString(),
              cluster.endpoints().get(0).uri().toString());

      awaitWrites(EACH + 100, cluster, job, slurm);
      slurm.signal(3, "STOP");
      awaitWrites(EACH + 1150, cluster, job, slurm);
      slurm.signal(3, "CONT");
      awaitWrites(2 * EACH + 200, cluster, job, slurm);
      slurm.signal(2, "KILL");
      job.waitFor();

      assertThat(slurm.log().lines().filter(line -> line.startsWith("worker 2 on w2 was lost")))
          .as(slurm.log())
          .hasSize(3);
    }
    BenchResult result = ResultStore.load(directory.resolve("results/latest"));
    List<ScenarioResult> rows = result.scenarios();
    assertThat(result.status()).isEqualTo(BenchResult.Status.FAILED);
    assertThat(rows).extracting(ScenarioResult::requests).containsExactly(1600L, 1600L, 1200L);
    assertThat(rows.get(0).runs().get(0).workers().each())
        .extracting(one -> one.host() + ":" + one.requests())
        .containsExactly("w1:400", "w2:400", "w3:400", "w4:400");
    assertThat(rows.get(1).runs().get(0).workers().each().get(2).latency().maxNs())
        .as("the pause of worker 3")
        .isGreaterThan(Duration.ofMillis(500).toNanos());
    assertThat(rows.get(2).verdict().label()).contains("WORKER_LOST");
  }

  private static void awaitWrites(long count, Cluster cluster, Process job, Slurm slurm)
      throws Exception {
    while (cluster.control().revision() < count) {
      assertThat(job.isAlive()).as(slurm.log()).isTrue();
      Time.SYSTEM.sleep(Duration.ofMillis(50));
    }
  }
}
