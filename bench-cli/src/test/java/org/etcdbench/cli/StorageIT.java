package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.common.io.MoreFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.result.StorageRun.Kind;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.summary.StorageFigure;
import org.etcdbench.testing.tier.EtcdVersions;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests benchmarks by database size from the command line. */
@SystemTest
class StorageIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private String version = EtcdVersions.DEFAULT;

  private Map<String, String> environment() throws Exception {
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.put("ETCD_BENCH_CACHE", directory.resolve("cache").toString());
    environment.put("ETCD_BENCH_ETCD", EtcdForTests.version(version).path().toString());
    return environment;
  }

  private CliRun cli(String command) throws Exception {
    return CliRun.runWith(
        environment(), (command + " -p generator-warmup=0s --out " + results()).split(" ", -1));
  }

  private Path results() {
    return directory.resolve("results");
  }

  @ParameterizedTest
  @CsvSource({"3.5.16, true", "3.5.30, false"})
  void measuresEveryFigureOfTheStorageProfile(String etcd, boolean compactsSlowly)
      throws Exception {
    version = etcd;
    CliRun run =
        cli("run storage -p members=1 -p db-size=48MiB -p rate=100"
                + " -p events=paged-list@3s,restart@+1s,add-member@+1s,remove-learner@caught-up,compact@+1s,defragment@+1s")
            .measures(results());

    BenchResult result = ResultStore.load(results().resolve("latest"));
    StorageRun measured = result.disturbed().orElseThrow().storage().get(0);
    assertThat(measured.phases())
        .extracting(StorageRun.Phase::kind)
        .containsExactly(
            Kind.STEADY,
            Kind.PAGED_LIST,
            Kind.RESTART,
            Kind.JOIN,
            Kind.COMPACTION,
            Kind.DEFRAGMENTATION);
    assertThat(measured.phases().get(1).bytes()).isBetween(12_900_000L, 13_100_000L);
    assertThat(StorageFigure.SIZE.of(measured).orElseThrow()).isCloseTo(48, withinPercentage(10));
    assertThat(StorageFigure.RECOVERED.of(measured).orElseThrow()).isBetween(10.0, 30.0);
    // mapped memory includes the database and the etcd binary
    assertThat(StorageFigure.MAPPED.of(measured).orElseThrow()).isBetween(30.0, 150.0);
    assertThat(run.out()).contains("by database size", "Peak memory: heap / mapped");
    assertThat(run.out().contains("etcd#19406")).isEqualTo(compactsSlowly);
    assertThat(results().resolve("latest/report.html"))
        .content()
        .contains("Peak memory of a member");
    assertThat(results().resolve("latest/timeseries.csv")).content().contains("member:m1");
  }

  @Test
  void comparesAnyWorkloadByDatabaseSize() throws Exception {
    Path profile =
        Files.writeString(
            directory.resolve("turnover.yaml"),
            "scenarios: [{ mix: { range: 50, create: 25, remove: 25 }, key-space: 1000, load: 1/1, members: 1 }]");
    cli("run "
            + profile
            + " -p db-size=16MiB,8MiB --runs 1 -p warmup.iterations=0 -p measurement.iterations=1 -p measurement.time=1s")
        .measures(results());

    assertThat(ResultStore.load(results().resolve("latest")).scenarios())
        .hasSize(8)
        .allSatisfy(
            row -> {
              assertThat(row.errors()).isZero();
              assertThat(row.runs().get(0).before().members().get(0).dbSizeBytes())
                  .isCloseTo(row.scenario().database().sizeBytes(), withinPercentage(10));
            });
    assertThat(
            CliRun.run("compare", "--by", "db-size", results().resolve("latest").toString()).out())
        .contains("16MiB compared with 8MiB");
  }

  @Test
  void aResumedRunStartsFromAPreparedDatabase() throws Exception {
    cli("run quick -p members=1 -p operation=put -p target=leader -p load=1/1 -p db-size=8MiB --runs 1 -p measurement.time=200ms")
        .measures(results());
    Path databases = directory.resolve("cache/databases");
    List<String> prepared = namesWithoutChecksums(databases);
    MoreFiles.deleteRecursively(databases);

    CliRun.runWith(
            environment(), "run", "--resume", results().resolve("latest").toString(), "--runs", "2")
        .measures(results());

    assertThat(namesWithoutChecksums(databases)).isNotEmpty().isEqualTo(prepared);
  }

  /** Two builds of one database have the same keys, but different bytes. */
  private static List<String> namesWithoutChecksums(Path databases) throws Exception {
    return Repo.names(databases).stream()
        .map(name -> name.replaceFirst("-[0-9a-f]+[.]db$", ""))
        .toList();
  }
}
