package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.etcd.jetcd.api.Permission;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.time.Time;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.ImportMatching;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of etcd's tool against one member that acts as an existing cluster. */
class BenchmarkIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private LocalClusters clusters;
  private Cluster cluster;
  private RawEtcd raw;

  @BeforeEach
  void start() throws Exception {
    clusters =
        LocalClusters.prepare(EtcdForTests.settings(EtcdForTests.any(), directory), Time.SYSTEM);
    cluster = clusters.open(1, "theirs");
    raw = new RawEtcd(cluster.endpoints().get(0));
  }

  @AfterEach
  void stop() throws ClusterException {
    raw.close();
    try {
      cluster.close();
    } finally {
      clusters.close();
    }
  }

  private Path results() {
    return directory.resolve("results");
  }

  /** Unless a test sets a limit, a stall of the test machine does not stop the load. */
  private CliRun benchmark(String words) {
    String common =
        "benchmark --endpoints="
            + cluster.endpoints().get(0).uri().getAuthority()
            + (words.contains("--stop-if") ? " " : " --stop-if=max>1m ");
    return CliRun.runWith(
        Map.of(
            "ETCD_BENCH_PASSWORD",
            "secret",
            "ARTIFACTS",
            directory.resolve("artifacts").toString()),
        Stream.concat(Stream.of((common + words).split(" ", -1)), Stream.of("--out=" + results()))
            .toArray(String[]::new));
  }

  /** A busy machine may invalidate the figures, but no request may fail. */
  private CliRun completes(String words) {
    CliRun run = benchmark(words);
    assertThat(run.code()).as(run.err()).isIn(ExitCode.OK, ExitCode.INVALID);
    assertThat(latest().status()).isEqualTo(BenchResult.Status.COMPLETE);
    assertThat(latest().scenarios()).allSatisfy(BusyMachine::isTheOnlyExcuseOf);
    assertThat(run.code()).isEqualTo(latest().valid() ? ExitCode.OK : ExitCode.INVALID);
    return run;
  }

  private BenchResult latest() {
    return ResultFiles.load(results().resolve("latest"));
  }

  private BenchResult imported(String words, CliRun run) throws IOException {
    Path transcript =
        Files.writeString(
            directory.resolve("output.txt"), "$ etcd-bench benchmark " + words + "\n" + run.out());
    Path folder = directory.resolve("imported");
    CliRun.runBare("import", transcript.toString(), "-p", "members=1", "--out=" + folder)
        .endsWith(ExitCode.OK);
    try (Stream<Path> saved = Files.list(folder)) {
      return ResultFiles.load(saved.findFirst().orElseThrow());
    }
  }

  @Test
  void putSendsExactlyTheTotalAndImportReadsItsOutput() throws Exception {
    long before = raw.revision();
    String words = "--target-leader --conns=3 --clients=20 put --total=300 --report-perfdash";

    CliRun run = completes(words);

    // one more revision deletes the only key
    assertThat(raw.revision() - before).isEqualTo(301);
    assertThat(raw.count()).isZero();
    assertThat(run.out()).startsWith("\nSummary:\n  Total:\t").doesNotContain("#");
    assertThat(run.err()).contains("one key", "--keep");
    ScenarioResult measured = latest().scenarios().get(0);
    assertThat(measured.requests()).isEqualTo(300);
    assertThat(Files.exists(directory.resolve("artifacts"))).isEqualTo(latest().valid());

    ScenarioResult imported = imported("--yes " + words, run).scenarios().get(0);
    assertThat(imported.okPerSec()).isCloseTo(measured.okPerSec(), within(0.0001));
    assertThat(imported.scenario().load()).isEqualTo(measured.scenario().load());
  }

  @Test
  void keptTransactionsFillTheWholeKeySpaceWithKeysOfTheReportedLength() {
    long before = raw.revision();

    completes(
        "--clients=8 txn-put --txn-ops=4 --key-space-size=200 --total=50 --val-size=9 --keep");

    int length = latest().scenarios().get(0).fullKeySizeBytes().orElseThrow();
    assertThat(raw.revision() - before).isEqualTo(50);
    assertThat(raw.under("/etcd-bench/"))
        .hasSize(200)
        .allMatch(pair -> pair.getKey().size() == length && pair.getValue().size() == 9);
  }

  @Test
  @QuickSystemTest
  void rangeWorksForAReadOnlyUserAndWritesNothing() throws Exception {
    raw.putAll(IntStream.range(0, 30).mapToObj(i -> "/app/" + i).toList(), "x".repeat(10_000));
    raw.addUser("reader", "secret", "/app/", Permission.Type.READ);
    long revision = raw.revision();
    try (GrpcControlPlane control =
        new GrpcControlPlane(cluster.endpoints(), Access.OPEN, Time.SYSTEM)) {
      control.enableAuth(new Credentials("root", "secret"));
    }

    assertThat(completes("--user=reader range /app/none --consistency=s --total=20 --yes").out())
        .startsWith("bench with serializable range\n\nSummary:");
    completes("--user=reader range /app/ --prefix --paginate --total=5 --yes");
    assertThat(latest().scenarios().get(0).runs().get(0).after().members())
        .allMatch(member -> member.revision() == revision);
    assertThat(raw.counter("etcd_debugging_lease_granted_total")).isZero();

    String large = "--user=reader range /app/ /app0 --clients=1000 --total=1";
    assertThat(benchmark(large + " --yes").endsWith(ExitCode.USAGE).err())
        .contains("--allow-large-range");
    completes(large + " --allow-large-range --yes");
    assertThat(benchmark("--user=reader range /other").endsWith(ExitCode.FAILED).err())
        .contains("not permitted to read /other");
  }

  @Test
  @QuickSystemTest
  void aFewLargeValuesAmongSmallOnesAreRefusedUnlessNothingIsToBeMeasured() throws Exception {
    raw.putAll(IntStream.range(0, 2_000).mapToObj(i -> "/app/" + i).toList(), "small");
    IntStream.range(0, 20).forEach(i -> raw.put("/app/" + (97 * i + 3), "x".repeat(900_000)));
    awaitInUse(20 * 900_000);
    String words = "range /app/ --prefix --dry-run --clients=";

    assertThat(benchmark(words + 16).endsWith(ExitCode.USAGE).err()).contains("17.2 MiB");

    long reads = raw.started("Range");
    benchmark(words + "16 --allow-large-range").endsWith(ExitCode.OK);
    benchmark(words + 2).endsWith(ExitCode.OK);
    assertThat(raw.started("Range")).isEqualTo(reads);
  }

  @Test
  @QuickSystemTest
  void aRangeOfALargeStoreIsMeasuredOnlyAfterConsent() throws Exception {
    raw.putAll(IntStream.rangeClosed(0, 100_000).mapToObj(i -> "/app/" + i).toList(), "small");
    awaitInUse(100_000 * 40);
    String words = "range /app/ --prefix --clients=200 --total=1";
    long reads = raw.started("Range");

    benchmark(words + " --dry-run --yes").endsWith(ExitCode.OK);
    assertThat(raw.started("Range")).isEqualTo(reads);

    assertThat(benchmark(words).endsWith(ExitCode.USAGE).err()).endsWith("--yes\n");
    assertThat(raw.started("Range") - reads).as("the count of our own keys").isOne();

    assertThat(benchmark(words + " --yes").endsWith(ExitCode.USAGE).err())
        .contains("--allow-large-range");
    assertThat(results()).doesNotExist();
    assertThat(completes(words + " --limit=10 --yes").err()).contains("has 100,001 keys");
  }

  /** The status includes a write only after the next commit of the database. */
  private void awaitInUse(long bytes) throws Exception {
    Await.until(
        "the commit of the keys",
        () -> cluster.control().statuses().get(0).dbSizeInUseBytes() > bytes);
  }

  private List<String> keysRead() {
    return latest().scenarios().get(0).runs().get(0).findings().stream()
        .filter(finding -> finding.code() == Finding.Code.KEYS_READ)
        .map(Finding::message)
        .toList();
  }

  @Test
  void txnMixedSendsOnlyTransactionsAndComparesWithItsImportedOutput() throws Exception {
    raw.putAll(IntStream.range(0, 30).mapToObj(i -> "/app/" + i).toList(), "theirs");
    long revision = raw.revision();
    String words = "--conns=2 --clients=4 txn-mixed --rw-ratio=3 --limit=10 --total=200";

    CliRun run = completes(words + " --report-perfdash --quiet --yes");

    BenchResult measured = latest();
    ScenarioResult reads = measured.scenarios().get(1);
    ScenarioResult writes = measured.scenarios().get(2);
    assertThat(reads.ok().count()).isCloseTo(150, within(2L));
    assertThat(reads.ok().count() + writes.ok().count()).isEqualTo(200);
    assertThat(raw.started("Put")).isZero();
    // one more revision deletes the only key
    assertThat(raw.revision() - revision).isEqualTo(writes.ok().count() + 1);
    assertThat(raw.count()).isEqualTo(30);
    assertThat(run.out())
        .startsWith("bench with linearizable range\nTotal Read Ops: " + reads.requests() + "\n")
        .contains("\n\nTotal Write Ops: " + writes.requests() + "\nDetails:\nSummary:\n");
    assertThat(run.err()).contains("returned 10 keys");
    assertThat(run.err().contains("EtcdAPI_benchmark_txn-mixed-write_"))
        .isEqualTo(measured.valid());

    BenchResult imported = imported(words, run);
    assertThat(imported.scenarios())
        .zipSatisfy(
            List.of(reads, writes),
            (read, own) -> assertThat(read.okPerSec()).isCloseTo(own.okPerSec(), within(0.0001)));
    assertThat(
            ImportMatching.by(new ComparedKey.OfResult(), List.of(imported, measured))
                .shared()
                .groups())
        .hasSize(2);
  }

  @Test
  void txnMixedSizesItsReadsWithTheKeysThatItWillWrite() {
    String words = "--clients=64 txn-mixed --val-size=100000 --total=400 --dry-run";
    long revision = raw.revision();

    benchmark(words).endsWith(ExitCode.OK);
    assertThat(benchmark(words + " --key-space-size=100").endsWith(ExitCode.USAGE).err())
        .contains("--allow-large-range");
    benchmark(words + " --key-space-size=100 --limit=10").endsWith(ExitCode.OK);
    benchmark(words + " --key-space-size=100 --allow-large-range").endsWith(ExitCode.OK);

    assertThat(raw.revision()).isEqualTo(revision);
    assertThat(results()).doesNotExist();
  }

  @Test
  @QuickSystemTest
  void txnMixedPrintsBothHeadingsIfOneKindOfRequestIsNeverSent() {
    assertThat(completes("txn-mixed --rw-ratio=0 --total=5").out())
        .contains("Total Read Ops: 0\nDetails:\nTotal Write Ops: 5\n");

    assertThat(completes("txn-mixed --rw-ratio=1000000 --total=5").out())
        .endsWith("Total Write Ops: 0\nDetails:\n");
    assertThat(keysRead()).singleElement().asString().contains("0 keys instead of 1,000");
  }

  @Test
  @QuickSystemTest
  void txnMixedFillsNewMembersBeforeItReadsWithJetcd() throws Exception {
    String printed =
        CliRun.runBare("benchmark", "--members=1", "--print-profile", "txn-mixed", "--total=20")
            .out();
    Path profile = Files.writeString(directory.resolve("p.yaml"), printed.replace("65536", "1200"));

    CliRun.run(
        "run",
        profile.toString(),
        "--driver=jetcd",
        "-p",
        "generator-warmup=0s",
        "--work-dir=" + directory,
        "--out=" + results());

    assertThat(latest().scenarios().get(0).ok().count()).isEqualTo(20);
    assertThat(keysRead()).singleElement().asString().contains("1,000 keys", "1,201");
  }

  @Test
  @QuickSystemTest
  void aGuardStopsTheLoadAndTheSummarySoFarIsPrinted() {
    CliRun run = benchmark("--clients=1000 put --total=3000000 --stop-if=max>1ms");

    run.endsWith(ExitCode.INVALID);
    ScenarioResult row = latest().scenarios().get(0);
    assertThat(row.verdict().findings())
        .extracting(Finding::code)
        .contains(Finding.Code.PROBE_LATENCY);
    assertThat(run.out().contains("Requests/sec:")).isEqualTo(row.ok().count() > 0);
    assertThat(run.err()).contains("INVALID PROBE_LATENCY");
    assertThat(raw.count()).isZero();
  }

  @Test
  void leasesAndWatchesPrintTheirSummaries() throws Exception {
    assertThat(completes("--clients=4 lease-keepalive --total=40").out()).contains("Requests/sec:");
    assertThat(latest().scenarios().get(0).requests()).isEqualTo(40);

    assertThat(completes("watch-latency --put-total=10 --put-rate=20 --streams=2").out())
        .containsSubsequence(
            "Put summary:", "Requests/sec:", "Watch events summary:", "Requests/sec:");
  }

  @Test
  @QuickSystemTest
  void putCompactsAnExistingClusterOnlyIfThatIsAllowed() throws Exception {
    String words =
        "--clients=10 put --total=60 --rate=30 --compact-interval=100ms --compact-index-delta=5";
    long revision = raw.revision();

    assertThat(benchmark(words).endsWith(ExitCode.USAGE).err()).contains("--allow-compact");
    assertThat(raw.revision()).isEqualTo(revision);
    assertThat(raw.started("Compact")).isZero();

    CliRun run = completes(words + " --allow-compact");

    assertThat(raw.counter("etcd_debugging_mvcc_compact_revision"))
        .isBetween(revision, raw.revision() - 5);
    assertThat(Files.readAllLines(results().resolve("latest/timeseries.csv")))
        .anyMatch(line -> line.contains(",load,") && !line.endsWith(","));
    assertThat(imported(words, run).scenarios().get(0).scenario().variant())
        .isEqualTo(latest().scenarios().get(0).scenario().variant());
  }

  @Test
  void watchPrintsItsCreationsAndEveryEvent() throws Exception {
    CliRun run =
        completes(
            "watch --streams=3 --watch-per-stream=4 --watched-key-total=2 --key-space-size=2 --sequential-keys --put-total=20 --report-perfdash");

    assertThat(run.out())
        .startsWith("Watch creation summary:\n\nSummary:\n")
        .contains("\nWatch events received summary:\n\nSummary:\n");
    assertThat(latest().scenarios())
        .extracting(ScenarioResult::requests)
        .containsExactly(20L, 120L, 20L, 12L);
    assertThat(raw.counter("etcd_debugging_mvcc_events_total")).isGreaterThanOrEqualTo(120);
    assertThat(
            run.err().contains("benchmark_watch-make_")
                && run.err().contains("benchmark_watch-put_"))
        .isEqualTo(latest().valid());
    assertThat(raw.count()).isZero();
  }

  @Test
  void stmLeavesOnlyItsKeptKeysAndPrintsItsRetries() throws Exception {
    String words =
        "--clients=3 stm --keys=2 --keys-per-txn=2 --txn-wr-percent=100 --total=9 --stm-locker=lock-client --keep";
    long before = raw.revision();

    CliRun run = completes(words);

    // a transaction takes the lock, commits and releases the lock
    assertThat(raw.revision() - before).isEqualTo(3 * 9);
    assertThat(raw.under("/etcd-bench/")).hasSize(2).hasSameSizeAs(raw.all());
    assertThat(run.err()).contains("9 transactions", " 0 retries");
    assertThat(raw.leases()).isZero();
  }

  @Test
  @QuickSystemTest
  void locksAndWatchesWorkForAUserWhoIsLimitedToThePrefix() throws Exception {
    raw.addUser("bench", "secret", "/etcd-bench/");
    try (GrpcControlPlane control =
        new GrpcControlPlane(cluster.endpoints(), Access.OPEN, Time.SYSTEM)) {
      control.enableAuth(new Credentials("root", "secret"));
    }

    for (String words :
        List.of(
            "stm --total=6 --txn-wr-percent=100 --stm-locker=lock-client",
            "stm --total=6 --txn-wr-percent=100 --stm-locker=lock-rpc",
            "watch --put-total=6 --watch-per-stream=2")) {
      completes("--user=bench --clients=2 --yes " + words);
      assertThat(latest().scenarios().get(0).ok().count()).as(words).isEqualTo(6);
    }
  }

  @Test
  void theTableIsSavedAndReportPrintsItAgain() {
    String table = completes("table --total=20").out();
    Path saved = results().resolve("latest");

    assertThat(table.lines().filter(line -> line.startsWith("|"))).hasSize(2 + 7);
    assertThat(saved.resolve("table.md")).content(StandardCharsets.UTF_8).isEqualTo(table);
    assertThat(CliRun.runBare("report", saved.toString()).out()).isEqualTo(table);
    assertThat(latest().scenarios()).hasSize(7).allMatch(row -> row.requests() == 20);
  }

  @Test
  @QuickSystemTest
  void printedProfilesSendTheSameLoadWithJetcd() throws Exception {
    raw.putAll(List.of("a1", "a2", "b"), "theirs");
    for (String words :
        List.of(
            "range none",
            "range a --prefix --paginate",
            "range x y --keys-only",
            "txn-put --txn-ops=3 --key-space-size=15")) {
      Path profile =
          Files.writeString(
              directory.resolve("printed.yaml"),
              benchmark(words + " --total=5 --print-profile").out());

      CliRun.run(
          "run",
          profile.toString(),
          "--driver=jetcd",
          "--keep",
          "--yes",
          "--stop-if=never",
          "-p",
          "generator-warmup=0s",
          "--endpoints=" + cluster.endpoints().get(0).uri(),
          "--out=" + results());

      assertThat(latest().scenarios().get(0).ok().count()).as(words).isEqualTo(5);
    }
    assertThat(raw.under("/etcd-bench/")).hasSize(15);
  }
}
