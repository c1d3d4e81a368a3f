package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs on a member whose database file is above 80% of its quota, but nearly empty. */
@QuickSystemTest
class FreePagesIT {
  private static final long QUOTA_BYTES = 32L << 20;
  private static final String VALUE = "x".repeat(50_000);

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private LocalClusters clusters;
  private Cluster cluster;
  private RawEtcd raw;
  private long fileBytes;

  @BeforeEach
  void fillAndEmptyADatabase() throws Exception {
    clusters =
        LocalClusters.prepare(
            EtcdForTests.settings(
                EtcdForTests.any(),
                directory,
                "--quota-backend-bytes=" + QUOTA_BYTES,
                "--backend-batch-limit=1"),
            Time.SYSTEM);
    cluster = clusters.open(1, "theirs");
    raw = new RawEtcd(cluster.endpoints().get(0));
    growBeyond(QUOTA_BYTES * 82 / 100);
    raw.deleteAll();
    cluster.control().compact(raw.revision());
    Await.until(
        "the pages to be freed",
        () -> {
          raw.put("theirs", "commits");
          return status().dbSizeInUseBytes() < QUOTA_BYTES / 10;
        });
    fileBytes = status().dbSizeBytes();
  }

  @AfterEach
  void stop() throws Exception {
    raw.close();
    cluster.close();
    clusters.close();
  }

  private MemberStatus status() {
    return cluster.control().statuses().get(0);
  }

  private void growBeyond(long bytes) {
    while (status().dbSizeBytes() <= bytes) {
      raw.put("theirs", VALUE);
    }
  }

  private CliRun run(String options) {
    return CliRun.run(
        Stream.concat(
                Stream.of(
                    ("run writes --yes --stop-if never -p generator-warmup=0s -p warmup.iterations=0"
                            + " -p measurement.iterations=1 "
                            + options)
                        .split(" ")),
                Stream.of(
                    "--endpoints=" + cluster.endpoints().get(0).uri(),
                    "--out=" + directory.resolve("results")))
            .toArray(String[]::new));
  }

  private BenchResult result() throws Exception {
    return ResultFiles.load(directory.resolve("results/latest"));
  }

  private List<Finding.Code> findings() throws Exception {
    return result().scenarios().stream()
        .flatMap(row -> row.runs().stream())
        .flatMap(run -> run.findings().stream())
        .map(Finding::code)
        .toList();
  }

  @Test
  void gentleRunsLeaveTheFileAsItWas() throws Exception {
    CliRun run = run("--runs 2 -p measurement.time=500ms --allow-compact --allow-defrag");

    assertThat(result().status()).as(run.err()).isEqualTo(BenchResult.Status.COMPLETE);
    assertThat(findings()).doesNotContain(Finding.Code.QUOTA_NEAR, Finding.Code.AFTERMATH);
    assertThat(status().dbSizeBytes()).isEqualTo(fileBytes);
  }

  @Test
  void refusesWritesThatHaveNoBoundOrDoNotFit() {
    long revision = raw.revision();

    run("-p clients=1 -p measurement.time=1s --allow-growth").endsWith(1);
    run("-p value-size=100KiB --allow-growth").endsWith(1);

    assertThat(raw.revision()).isEqualTo(revision);
  }

  @Test
  void stopsWhenTheFileGrows() throws Exception {
    CompletableFuture<CliRun> run =
        CompletableFuture.supplyAsync(() -> run("--runs 1 -p rate=5 -p measurement.time=2m"));
    Await.until("the load", () -> run.isDone() || !raw.under("/etcd-bench/").isEmpty());

    growBeyond(fileBytes);

    String err = run.get().err();
    assertThat(findings()).as(err).contains(Finding.Code.QUOTA_NEAR);
    assertThat(raw.under("/etcd-bench/")).isEmpty();
    assertThat(cluster.snapshot(false).raised()).isEmpty();
  }
}
