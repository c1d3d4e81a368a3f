package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.etcdbench.cli.DiagnoseCommandTest.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.bolt.DamagedFileException;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Snapshot;
import org.etcdbench.diagnose.snapshot.SnapshotReader;
import org.etcdbench.diagnose.snapshot.SnapshotRules;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code diagnose} on files of real members. Every value repeats the word CLASSIFIED.
 *
 * <p>Three members of etcd 3.5.16 got 60 pods, 5 custom resources and 30 config maps, which were
 * deleted again; {@code before.db} is a snapshot from then. After a compaction, they got 41 writes
 * of one key, a secret that was deleted and created again, two leases of which one has three
 * events, and a key with control characters. {@code snapshot.db} is from m1. Then m2 was
 * defragmented, and {@code m1.db} and {@code m2.db} were copied from the stopped members. {@code
 * full.db} is a snapshot of etcd 3.4.23 at its quota.
 */
class DiagnoseSnapshotTest {
  private static final String VALUE = "CLASSIFIED";
  private static final String BUSIEST = "/registry/leases/kube-system/alice-controller";
  private static final int PAGE_BYTES = 4096;

  @TempDir private Path directory;

  private String file(String name) throws IOException {
    return Fixtures.snapshot(name, directory);
  }

  private static List<Long> numbers(JsonNode node, String... fields) {
    return Stream.of(fields).map(field -> node.required(field).asLong()).toList();
  }

  @Test
  void agreesWithEtcdutl() throws IOException {
    assertThat(
            numbers(
                json(file("snapshot.db")).at("/snapshots/0"), "revision", "entries", "sizeBytes"))
        .containsExactly(145L, 125L, 385024L);
    assertThat(
            numbers(json(file("full.db")).at("/snapshots/0"), "revision", "entries", "sizeBytes"))
        .containsExactly(10L, 14L, 98304L);
  }

  @Test
  void countsKeysAndOldRevisionsByResource() throws IOException {
    JsonNode snapshot = json(file("snapshot.db")).at("/snapshots/0");

    assertThat(snapshot.path("prefixes"))
        .extracting(
            one -> one.path("prefix").asText(),
            one -> one.path("keys").asInt(),
            one -> one.path("oldRevisions").asInt())
        .startsWith(tuple("/registry/pods", 60, 0), tuple("/registry/leases", 1, 40))
        .contains(
            tuple("/registry/example.org/widgets", 5, 0),
            tuple("/registry/secrets", 1, 2),
            tuple("/registry/events", 3, 0));
    assertThat(snapshot.at("/mostRewritten/0/oldRevisions").asInt()).isEqualTo(40);
    assertThat(snapshot.at("/mostRewritten/0/historyBytes"))
        .isEqualTo(snapshot.at("/prefixes/1/historyBytes"));
    assertThat(snapshot.at("/mostWritten/0/version").asInt()).isEqualTo(41);
    assertThat(
            numbers(
                snapshot.path("leases"),
                "count",
                "withoutKeys",
                "keys",
                "mostKeys",
                "longestTtlSeconds"))
        .containsExactly(2L, 1L, 3L, 3L, 3600L);
  }

  @Test
  void anAlarmIsCriticalAndASnapshotAloneIsNoAllClear() throws IOException {
    assertThat(json(file("full.db")).path("problems").findValuesAsText("code"))
        .containsExactly("quota");
    CliRun.runBare("diagnose", file("full.db"), "--fail-on", "critical")
        .endsWith(ExitCode.CRITICAL);
    CliRun.runBare("diagnose", file("snapshot.db"), "--fail-on", "incomplete")
        .endsWith(ExitCode.INCONCLUSIVE);
  }

  @Test
  void namesThePartByWhichFilesDiffer() throws IOException {
    JsonNode members = json(file("m2.db"), file("m1.db"));

    assertThat(members.at("/sizeDifference/larger").asText()).isEqualTo("m1.db");
    assertThat(members.at("/sizeDifference/cause").asText()).isEqualTo("free-pages");
    assertThat(members.path("problems")).isEmpty();
    assertThat(members.path("checked")).hasSize(1);

    JsonNode times = json(file("m2.db"), file("before.db"));

    assertThat(times.at("/sizeDifference/cause").asText()).isEqualTo("history");
    assertThat(times.path("problems")).isEmpty();
    assertThat(times.path("checked")).isEmpty();
  }

  @Test
  void warnsIfMembersHaveDifferentValuesAtOneRevision() throws IOException {
    JsonNode json = json(file("m1.db"), replace(file("m2.db"), VALUE, "classified"));

    assertThat(json.path("status").asText()).isEqualTo("warning");
    assertThat(json.path("problems").findValuesAsText("code")).containsExactly("corruption");
  }

  private static String replace(String file, String text, String other) throws IOException {
    Path path = Path.of(file);
    return Files.writeString(
            path,
            Files.readString(path, StandardCharsets.ISO_8859_1).replace(text, other),
            StandardCharsets.ISO_8859_1)
        .toString();
  }

  @Test
  void showsKeyNamesOnlyOnTheTerminalAndValuesNowhere() throws IOException {
    String file = file("snapshot.db");
    byte[] before = Files.readAllBytes(Path.of(file));
    Path page = directory.resolve("page.html");
    Path profile = directory.resolve("mine.yaml");

    CliRun run =
        CliRun.runBare(
                "diagnose",
                file,
                "--full",
                "--html",
                page.toString(),
                "--profile",
                profile.toString())
            .endsWith(ExitCode.OK);

    assertThat(run.out() + run.err())
        .contains(BUSIEST, "alice\\x1b[2J\\x0a\\xff")
        .doesNotContain(VALUE);
    assertThat(List.of(Files.readString(page), json(file).toString()))
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains("/registry/leases/#")
                    .doesNotContain(VALUE, "alice", "kube-system", "127.0.0.1"));
    assertThat(page).content().containsSubsequence("<svg", "</article>");
    assertThat(profile).content().doesNotContain(VALUE, "alice", "registry", "snapshot.db");
    assertThat(Path.of(file)).hasBinaryContent(before);
  }

  @Test
  void theSummaryOfSeveralFilesFitsAScreen() throws IOException {
    assertThat(
            CliRun.runBare("diagnose", file("m1.db"), file("m2.db"), file("snapshot.db"))
                .out()
                .lines())
        .hasSizeLessThanOrEqualTo(30)
        .allMatch(line -> line.length() <= 80);
  }

  @Test
  void findsDatabasesInADirectoryAndReportsADamagedOneAsNotChecked() throws IOException {
    Fixtures.unpack("snapshots/m1.db", directory.resolve("member/snap/db"));
    replace(file("snapshot.db"), VALUE, "classified");

    JsonNode json = json(directory.toString());

    assertThat(json.path("snapshots").findValuesAsText("file"))
        .singleElement()
        .asString()
        .endsWith("member/snap/db");
    assertThat(json.path("notChecked").findValuesAsText("what"))
        .anyMatch(what -> what.contains("snapshot.db"));
  }

  @Test
  void saysWhyAPackedOrForeignDatabaseIsNotRead() throws IOException {
    assertThat(
            CliRun.runBare("diagnose", Fixtures.packed("snapshots/m1.db").toString())
                .endsWith(ExitCode.USAGE)
                .err())
        .contains("unpack it");
    assertThat(
            CliRun.runBare("diagnose", replace(file("m1.db"), "meta", "mesa"))
                .endsWith(ExitCode.USAGE)
                .err())
        .contains("lacks etcd's buckets");
  }

  @Test
  void aProfileNeedsASnapshotAndNeverReplacesIt() throws IOException {
    Path profile = directory.resolve("mine.yaml");
    String file = file("snapshot.db");

    CliRun.runBare(
            "diagnose",
            Repo.root().resolve("docs/examples/crash.log").toString(),
            "--profile",
            profile.toString())
        .endsWith(ExitCode.USAGE);
    CliRun.runBare("diagnose", file, "--profile", file).endsWith(ExitCode.USAGE);

    assertThat(profile).doesNotExist();
    assertThat(json(file).at("/snapshots/0/checksum").asText()).isEqualTo("verified");
  }

  @Test
  void aSkippedChecksumCountsAsNotChecked() throws IOException {
    Snapshot read =
        new SnapshotReader(1 << 20, PAGE_BYTES)
            .read("large.db", Path.of(file("snapshot.db")))
            .orElseThrow();
    Conclusions found = new Conclusions();

    SnapshotRules.check(List.of(read), file -> false, found);

    assertThat(read.checksum()).isEqualTo(Snapshot.Checksum.SKIPPED);
    assertThat(found.gaps()).singleElement().asString().contains("large.db", "--full");
  }

  @Test
  void refusesMoreRewrittenKeysThanTheHeapHolds() throws IOException {
    Path file = Path.of(file("before.db"));

    assertThatThrownBy(() -> new SnapshotReader(400, 0).read("before.db", file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("-Xmx");
  }

  private String withZeroedPages(String name, int first, int count) throws IOException {
    Path file = Path.of(file(name));
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, first * PAGE_BYTES, (first + count) * PAGE_BYTES, (byte) 0);
    return Files.write(file, bytes).toString();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void readsAMembersFileWithOneDamagedMetaPageAndAddsANote(int page) throws IOException {
    JsonNode json = json(withZeroedPages("m1.db", page, 1));

    assertThat(DiagnoseEvidenceTest.findings(json)).containsExactly("note damaged-data m1.db");
    assertThat(json.at("/snapshots/0/revision").asInt()).isEqualTo(145);
  }

  @Test
  void refusesAFileWithoutAValidMetaPage() throws IOException {
    Path file = Path.of(withZeroedPages("m1.db", 0, 2));

    assertThatThrownBy(() -> SnapshotReader.verifying(true).read("m1.db", file))
        .isInstanceOf(DamagedFileException.class);
  }

  @Test
  void refusesASnapshotWithADamagedMetaPageEvenIfItsChecksumIsSkipped() throws IOException {
    Path file = Path.of(withZeroedPages("snapshot.db", 1, 1));

    assertThatThrownBy(() -> new SnapshotReader(1 << 20, PAGE_BYTES).read("large.db", file))
        .isInstanceOf(DamagedFileException.class);
  }

  @Test
  void refusesABranchThatRefersToItself() throws IOException {
    Path file = Path.of(file("m2.db"));
    byte[] bytes = Files.readAllBytes(file);
    for (int at = 0; at < bytes.length; at += PAGE_BYTES) {
      // a page with flag 1 gets its own ID as its first child
      if (bytes[at + 8] == 1) {
        System.arraycopy(bytes, at, bytes, at + 24, Long.BYTES);
      }
    }

    assertThat(
            CliRun.runBare("diagnose", Files.write(file, bytes).toString())
                .endsWith(ExitCode.USAGE)
                .err())
        .contains("used twice");
  }

  @Test
  void refusesEveryTruncatedOrAlteredSnapshot() throws IOException {
    byte[] intact = Files.readAllBytes(Path.of(file("snapshot.db")));
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 40; i++) {
      byte[] bytes =
          switch (i % 4) {
            case 0 -> Arrays.copyOf(intact, random.nextInt(20, intact.length - 32));
            case 1 ->
                Arrays.copyOf(intact, PAGE_BYTES * random.nextInt(1, intact.length / PAGE_BYTES));
            default -> damaged(intact, random);
          };
      CliRun run =
          CliRun.runBare("diagnose", Files.write(directory.resolve(i + ".db"), bytes).toString());

      assertThat(run.endsWith(ExitCode.USAGE).err())
          .contains(i + ".db: is truncated or damaged")
          .doesNotContain(VALUE);
    }
  }

  /** A member's file has no checksum, so damage within a value or a free page goes unnoticed. */
  @Test
  @QuickSystemTest
  void damageToAMembersFileNeitherRevealsAValueNorLosesARevision() throws IOException {
    Path file = Path.of(file("m2.db"));
    byte[] intact = Files.readAllBytes(file);
    SnapshotReader reader = SnapshotReader.verifying(true);
    long revisions = reader.read("", file).orElseThrow().contents().revisions();
    SplittableRandom random = new SplittableRandom(2);
    int refused = 0;
    for (int i = 0; i < 1500; i++) {
      Files.write(file, damaged(intact, random), StandardOpenOption.WRITE);
      try {
        for (Snapshot read : reader.read("", file).stream().toList()) {
          assertThat(read.toString()).doesNotContain(VALUE);
          assertThat(read.contents().revisions()).as("case %d", i).isEqualTo(revisions);
        }
      } catch (DamagedFileException e) {
        assertThat(e).hasMessageNotContaining(VALUE);
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(300);
  }

  /**
   * Changes a byte near the start of a page, where its structure is, and sometimes the whole page.
   */
  private static byte[] damaged(byte[] intact, SplittableRandom random) {
    byte[] bytes = intact.clone();
    int pages = bytes.length / PAGE_BYTES;
    int at = PAGE_BYTES * random.nextInt(pages);
    if (random.nextInt(8) == 0) {
      Arrays.fill(bytes, at, at + PAGE_BYTES, (byte) 0);
    }
    bytes[at + random.nextInt(160)] ^= (byte) random.nextInt(1, 256);
    return bytes;
  }
}
