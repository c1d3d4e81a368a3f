package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.report.write.Wrap;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any mutation of a valid log, table or profile gives a result or a usage error. */
@Timeout(120)
@SystemTest
class ReaderPropertiesTest {
  private static final int MUTATIONS = Integer.getInteger("mutations", 60);

  private static final List<String> INSERTIONS =
      List.of(
          "\"",
          "\\",
          "{",
          "}",
          "[",
          "]",
          "|",
          ",",
          ":",
          "\n",
          "\t",
          " ",
          "-",
          "0",
          ".",
          "e99",
          "99999999999999999999",
          "\0",
          "\u001b",
          "é",
          "&a ",
          "*a ",
          "<<: ",
          "$X",
          "%",
          "(",
          "`");

  private static final String WRAPPED_LOG =
      """
      Mar 05 10:00:05 cp1 etcd[9]: sync duration of 1.2s, expected less than 1s
      2025-03-05 10:00:05.100000 W | etcdserver: request "header:<ID:1 > put:<key:\\"/a/b\\" value_size:2000000 >" with result "size:5" took too long (1s) to execute
      2025-03-05T10:00:06Z stderr P 2025-03-05 10:00:06.000000 W | etcdserver: failed to send out heartbeat on time
      2025-03-05T10:00:06Z stderr F  (exceeded the 100ms timeout for 3ms, to a1)
      {"log":"raft2025/03/05 10:00:07 INFO: raft.node: a1 elected leader b2 at term 3\\n","stream":"stderr","time":"2025-03-05T10:00:07Z"}
      [pod/p/etcd] {"level":"info","ts":1741168809.5,"caller":"mvcc/a.go:1","msg":"finished scheduled compaction","took":"1m2s"}
      """;

  private static final String PROFILE =
      """
      x-load: &load { load: 10/100, target: all }
      member-cpus: 500m
      scenarios:
        - &base
          <<: *load
          operation: put
          value-size: &sizes [256, 4Ki]
        - { <<: [*base], operation: list, limit: 10, key-space: 1Mi }
        - mix: { range: 3, txn: 1 }
          rate: 100
          value-size: *sizes
      """;

  @TempDir Path directory;

  private static String mutated(String valid, Random random) {
    StringBuilder text = new StringBuilder(valid);
    for (int left = 1 + random.nextInt(3); left > 0 && !text.isEmpty(); left--) {
      int from = random.nextInt(text.length());
      int to = Math.min(text.length(), from + 1 + random.nextInt(random.nextBoolean() ? 3 : 80));
      String insertion = INSERTIONS.get(random.nextInt(INSERTIONS.size()));
      switch (random.nextInt(6)) {
        case 0 -> text.delete(from, to);
        case 1 -> text.insert(random.nextInt(text.length()), text.substring(from, to));
        case 2 -> text.replace(from, to, insertion);
        case 3 -> text.setLength(from);
        case 4 ->
            text.insert(
                from, insertion.repeat(List.of(2, 2, 2, 2, 1500, 20_000).get(random.nextInt(6))));
        default -> text.insert(from, insertion);
      }
    }
    return text.toString();
  }

  private Path write(String valid, Random random) throws IOException {
    return Files.write(
        directory.resolve("input"), mutated(valid, random).getBytes(StandardCharsets.UTF_8));
  }

  private static void endsClearly(CliRun run, Path input) throws IOException {
    assertThat(run.code())
        .as("%s%n%s", run.err(), Wrap.shorten(Files.readString(input), 3000))
        .isIn(ExitCode.OK, ExitCode.USAGE);
    if (run.code() == ExitCode.USAGE) {
      assertThat(run.err()).contains("input").doesNotContain("Exception");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "| ENDPOINT | ID | VERSION | DB SIZE | RAFT INDEX | ERRORS |\n| a | a1 | 3.5.1 | 2 MB | 7 | |\n| b | b2 | 3.5.1 | 2.0 GB | 9 | x |",
        "a:1, a1, 3.6.1, 3.6.0, 9 MB, 1 MB, 89%, 2.1 GB, true, false, 4, 90, 90, , , false\na1, started, a, http://a:2, http://a:1, false\na:1 is unhealthy: x",
        "[{\"Endpoint\":\"a\",\"Status\":{\"header\":{\"member_id\":1},\"version\":\"3.5.1\",\"dbSize\":9,\"leader\":1,\"raftTerm\":2}}]\n{\"members\":[{\"ID\":1,\"peerURLs\":[]}]}",
        "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.5\"} 10\netcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"} 900\netcd_mvcc_db_total_size_in_bytes 2e9\netcd_server_leader_changes_seen_total 9\netcd_server_leader_changes_seen_total 19",
        "fio-3.33\n sync percentiles (usec):\n | 1.00th=[ 2], 99.00th=[ 21000]",
        "2025-03-05T10:00:01Z {pod=\"a\"} 2025-03-05 10:00:09.000000 C | wal: no space left on device\npanic: x\n1,\"a \"\"b\"\"\""
      })
  void diagnose(String valid) throws IOException {
    Random random = new Random(valid.hashCode());
    for (int i = 0; i < MUTATIONS / 2; i++) {
      Path input = write(valid, random);
      endsClearly(CliRun.runBare("diagnose", input.toString(), "--full"), input);
    }
  }

  @Test
  void logs() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 3 * MUTATIONS; i++) {
      Path input = write(i % 2 == 0 ? WRAPPED_LOG : LogsCommandTest.PASTED, random);
      endsClearly(
          CliRun.runBare(
              "logs",
              input.toString(),
              "--full",
              "--html",
              directory.resolve("page.html").toString()),
          input);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hand-made-table.md",
        "etcd-benchmark-put.txt",
        "perfdash.json",
        "check-perf.txt",
        "dbtester-summary.txt",
        "go-ycsb.txt",
        "rw-heatmaps.csv"
      })
  void imports(String example) throws IOException {
    String valid = Files.readString(Repo.root().resolve("docs/examples").resolve(example));
    Random random = new Random(example.hashCode());
    for (int i = 0; i < MUTATIONS / 2; i++) {
      Path input = write(valid, random);
      endsClearly(
          CliRun.runBare(
              "import",
              input.toString(),
              "-p",
              "members=3,operation=put",
              "--out",
              directory.resolve("results" + i).toString()),
          input);
    }
  }

  @Test
  void profiles() throws IOException {
    Random random = new Random(1);
    int accepted = 0;
    for (int i = 0; i < 10 * MUTATIONS; i++) {
      Path input = write(PROFILE, random);
      try {
        assertThat(
                Profiles.parse(
                        input.toString(), Profiles.text(input), List.of(), MemberNames.ours())
                    .scenarios())
            .isNotEmpty();
        accepted++;
      } catch (ProfileException e) {
        assertThat(e.getMessage()).contains("input");
      }
    }
    assertThat(accepted).isPositive();
  }
}
