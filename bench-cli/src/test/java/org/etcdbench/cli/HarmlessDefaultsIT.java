package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.api.Bench;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Members;
import org.etcdbench.cli.console.Confirmation;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Leftovers;
import org.etcdbench.cli.console.PasswordPrompt;
import org.etcdbench.cli.console.Screen;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the default load and checks on a cluster that holds another program's key. */
@QuickSystemTest
class HarmlessDefaultsIT {
  private static final String THEIRS = "/registry/pods/default/a";
  private static final String SHORT =
      "runs: 1, generator-warmup: 0s, stop-if: never, warmup: { iterations: 0 }, measurement: { iterations: 1, time: 200ms }";

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path directory;

  private static LocalClusters clusters;
  private static Cluster cluster;
  private static RawEtcd raw;
  private static String url;
  private static Path heavy;
  private static Path gentle;

  @TempDir private Path results;

  private final List<Boolean> requiredAnswers = new ArrayList<>();
  private long revision;

  @BeforeAll
  static void startTheirMember() throws Exception {
    clusters =
        LocalClusters.prepare(
            EtcdForTests.settings(EtcdForTests.any(), directory.resolve("work")), Time.SYSTEM);
    cluster = clusters.open(1, "theirs");
    raw = new RawEtcd(cluster.endpoints().get(0));
    url = cluster.endpoints().get(0).uri().toString();
    heavy = profile("heavy", 200);
    gentle = profile("gentle", 50);
  }

  private static Path profile(String name, int perSec) throws IOException {
    return Files.writeString(
        directory.resolve(name + ".yaml"),
        "{ " + SHORT + ", scenarios: [{ operation: put, target: all, rate: " + perSec + " }] }");
  }

  @AfterAll
  static void stopIt() throws Exception {
    raw.close();
    cluster.close();
    clusters.close();
  }

  @BeforeEach
  void useTheCluster() {
    raw.put(THEIRS, "theirs");
    revision = raw.revision();
  }

  private String[] words(String command) {
    Map<String, String> files = Map.of("HEAVY", heavy.toString(), "GENTLE", gentle.toString());
    return Stream.concat(
            Stream.of(command.split(" ", -1)).map(word -> files.getOrDefault(word, word)),
            Stream.of("--endpoints", url, "--out", results.toString()))
        .toArray(String[]::new);
  }

  private CliRun run(String command) {
    return CliRun.run(words(command));
  }

  private int answering(Confirmation.Answer answer, String command) {
    Confirmation terminal =
        (question, required) -> {
          requiredAnswers.add(required);
          return answer;
        };
    PrintWriter nowhere = new PrintWriter(new StringWriter());
    Surroundings surroundings =
        new Surroundings(
            Map.of(),
            Repo.root(),
            Time.SYSTEM,
            PasswordPrompt.NOBODY,
            new Leftovers(),
            terminal,
            Screen.NONE);
    return new Cli(surroundings, nowhere, nowhere).run(words(command));
  }

  /** A busy machine can make so short a run invalid. */
  private void requireLoadSent(int code) {
    assertThat(code).isIn(ExitCode.OK, ExitCode.INVALID);
    assertThat(raw.revision()).isGreaterThan(revision);
  }

  private static long hashesOf(RawEtcd member) throws IOException, InterruptedException {
    return member.counter("etcd_mvcc_hash_rev_duration_seconds_count");
  }

  private Bench library(Path profile) {
    return EtcdBench.existing(url).profile(profile);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run HEAVY",
        "run HEAVY --worker 1/2",
        "run HEAVY --worker 2/2",
        "run kubernetes -p nodes=1000",
        "run kubernetes -p nodes=1000 -p rate=10",
        "capacity kubernetes -p nodes=1000 --max-rate 100",
        "disturb HEAVY --observe",
        "benchmark --conns=10 --clients=100 put",
        "benchmark put --rate=1000",
        "benchmark range /registry/"
      })
  void aHeavyLoadIsRefusedWithoutATerminalBeforeAnyWrite(String command) {
    CliRun refused = run(command).endsWith(ExitCode.USAGE);

    assertThat(refused.err()).endsWith(String.join(" ", words(command)) + " --yes\n");
    assertThat(raw.revision()).isEqualTo(revision);
    assertThat(results).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run GENTLE",
        "run HEAVY --yes",
        "run HEAVY --saturate",
        "run HEAVY -p rate=100",
        "run HEAVY -p load=1/1",
        "benchmark put --total=20 --yes"
      })
  void aGentleLoadOrOneWithConsentStartsWithoutATerminal(String command) {
    requireLoadSent(run(command).code());
  }

  @Test
  void anEmptyClusterNeedsNoConsent() {
    raw.deleteAll();
    raw.put("/etcd-bench/earlier-k1/00000000", "kept");
    revision = raw.revision();

    requireLoadSent(run("benchmark put --total=20").code());
  }

  @Test
  void oneAnswerOnTheTerminalDecides() {
    assertThat(answering(Confirmation.Answer.NO, "run HEAVY")).isEqualTo(ExitCode.FAILED);
    assertThat(raw.revision()).isEqualTo(revision);

    requireLoadSent(answering(Confirmation.Answer.YES, "run HEAVY"));
    assertThat(requiredAnswers).containsExactly(true, true);
  }

  @Test
  void theStoredLoadOfAResumedResultIsNoConsent() {
    requireLoadSent(run("run HEAVY -p rate=100").code());

    assertThat(
            run("run --runs 2 --resume " + results.resolve("latest"))
                .endsWith(ExitCode.USAGE)
                .err())
        .endsWith(" --yes\n");
  }

  @Test
  void theLibraryRefusesAHeavyLoadBeforeAnyWrite() {
    assertThatIllegalArgumentException()
        .isThrownBy(library(heavy)::run)
        .withMessageContaining("saturate()");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> library(heavy).observe(Duration.ofSeconds(5)))
        .withMessageContaining("saturate()");
    assertThatIllegalArgumentException()
        .isThrownBy(library(heavy).gentle().conns(200)::run)
        .withMessageContaining("saturate()");
    assertThat(raw.revision()).isEqualTo(revision);
  }

  @Test
  void theLibrarySendsALoadThatIsLimitedStatedOrAccepted() {
    for (Bench bench :
        List.of(
            library(heavy).gentle().time(Duration.ofMillis(200)),
            library(heavy).rate(100),
            library(heavy).saturate())) {
      assertThat(bench.run().row("put").details().ok().count()).isPositive();
    }
  }

  @Test
  void membersThatTheProgramStartedNeedNoConsentAndAreHashed() throws Exception {
    try (Members members = EtcdBench.start(1);
        RawEtcd own = new RawEtcd(Endpoint.of(members.endpoints().get(0)))) {
      own.put(THEIRS, "the program's own");

      assertThat(members.bench().profile(heavy).run().row("put").details().ok().count())
          .isPositive();
      assertThat(hashesOf(own)).isPositive();
    }
  }

  @Test
  void aDefaultRunRequestsNoHashAndReportsNoSkippedCheck() throws Exception {
    long hashes = hashesOf(raw);

    CliRun run = run("run GENTLE");
    var unused = library(gentle).run();

    assertThat(hashesOf(raw)).isEqualTo(hashes);
    assertThat(run.err()).doesNotContain("# Hashes:");
    assertThat(ResultStore.load(results.resolve("latest")).scenarios().get(0).verdict().findings())
        .extracting(Finding::code)
        .doesNotContain(Finding.Code.DATA_NOT_COMPARED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"run GENTLE --hash-up-to 256MiB", "benchmark put --total=5 --check-hashkv --yes"})
  void requestedHashesAreAnnounced(String command) throws Exception {
    long hashes = hashesOf(raw);

    assertThat(run(command).err()).contains("# Hashes:");
    assertThat(hashesOf(raw)).isGreaterThan(hashes);
  }

  @Test
  void theLibraryRequestsHashesIfAsked() throws Exception {
    long hashes = hashesOf(raw);

    var unused = library(gentle).hashUpTo(256L << 20).run();

    assertThat(hashesOf(raw)).isGreaterThan(hashes);
  }
}
