package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first member leads. */
class DiagnoseSlowMembersTest {
  private static final String SEVEN = "1 1 1 9 15 17 23";

  @TempDir private Path directory;

  private List<String> dumps(String syncsMs) throws IOException {
    List<String> files = new ArrayList<>();
    String[] each = syncsMs.split(" ", -1);
    for (int member = 1; member <= each.length; member++) {
      String page = page(member, each.length, Double.parseDouble(each[member - 1]));
      files.add(Files.writeString(directory.resolve("cp-" + member), page).toString());
    }
    return files;
  }

  /** The metrics after 1,000 syncs that all took this long. */
  private static String page(int member, int members, double syncMs) {
    List<String> lines = new ArrayList<>();
    lines.add("etcd_server_id{server_id=\"a" + member + "\"} 1");
    lines.add("etcd_server_has_leader 1");
    lines.add("etcd_server_is_leader " + (member == 1 ? 1 : 0));
    IntStream.rangeClosed(1, members)
        .filter(peer -> peer != member)
        .forEach(peer -> lines.add("etcd_network_active_peers{Remote=\"a" + peer + "\"} 1"));
    String syncs = "etcd_disk_wal_fsync_duration_seconds";
    for (int ms = 1; ms <= 8192; ms *= 2) {
      lines.add(syncs + "_bucket{le=\"" + ms / 1000.0 + "\"} " + (syncMs <= ms ? 1000 : 0));
    }
    lines.add(syncs + "_bucket{le=\"+Inf\"} 1000");
    lines.add(syncs + "_sum " + syncMs);
    lines.add(syncs + "_count 1000");
    return String.join("\n", lines) + "\n";
  }

  private static JsonNode json(List<String> files) throws IOException {
    return DiagnoseCommandTest.json(files.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({
    SEVEN + ", 4, true, 500ms",
    "1 1 1 1 15 17 23, 3, false, 500ms",
    "1 1 1 29 29, 2, false, 500ms",
    "29 1 1, 1, true, 500ms",
    "20 20 20, 3, true, 500ms",
    "1 60 60, 2, true, 1s",
    "1 400 400, 2, true, 1s"
  })
  void slowDisksGiveTheWaitOfTheQuorumAndALimitThatFits(
      String syncsMs, int slow, boolean waits, String limit) throws IOException {
    JsonNode json = json(dumps(syncsMs));

    assertThat(Diagnoses.problems(json)).isEqualTo("warning slow-disk");
    assertThat(json.at("/problems/0/members")).hasSize(slow);
    assertThat(json.path("quorumWaits").asText()).isEqualTo(String.valueOf(waits));
    assertThat(json.at("/commands/0").asText())
        .endsWith(" predict --endpoints URL --stop-if 'p99>" + limit + "'");
  }

  @ParameterizedTest
  @CsvSource({"1 1 1", "0.3 0.3 3.5"})
  void disksWithinTheLimitSuggestNothing(String syncsMs) throws IOException {
    JsonNode json = json(dumps(syncsMs));

    assertThat(json.path("problems")).isEmpty();
    assertThat(json.path("quorumWaits").isNull()).isTrue();
    assertThat(json.path("commands")).isEmpty();
  }

  @Test
  void rareStallsOfTheLeaderDoNotCountBesideDisksThatAreSlowOnAverage() throws IOException {
    List<String> files = dumps("1 1 1 29 29");
    Files.writeString(Path.of(files.get(0)), page(1, 5, 20).replace("_sum 20.0", "_sum 1.5"));

    JsonNode json = json(files);

    assertThat(json.at("/problems/0/members")).hasSize(3);
    assertThat(json.path("quorumWaits").asText()).isEqualTo("false");
  }

  @Test
  void theWaitIsUnknownWithoutTheMetricsOfTheOtherVoters() throws IOException {
    List<String> all = dumps(SEVEN);

    JsonNode json = json(List.of(all.get(0), all.get(1), all.get(6)));

    assertThat(json.path("quorumWaits").isNull()).isTrue();
    assertThat(json.path("commands")).hasSize(1);
  }

  @Test
  void aSlowDiskOfAnUnknownMemberPreventsAnAllClearForTheQuorum() throws IOException {
    List<String> files = dumps("1 1 23");
    Path fio = directory.resolve("fio.txt");
    files.add(Files.writeString(fio, "99th percentile of fsync is 30000000 ns").toString());

    assertThat(json(files).path("quorumWaits").isNull()).isTrue();
  }

  @Test
  void evidenceNamesOnlyTheSlowMembersAndStatesEachFactOnce() throws IOException {
    List<String> files = dumps(SEVEN);
    for (int i = 0; i < files.size(); i++) {
      Path file = Path.of(files.get(i));
      String more = "etcd_server_leader_changes_seen_total " + (2 + i % 2) + "\n";
      Files.writeString(file, Files.readString(file) + more);
    }

    JsonNode json = json(files);

    assertThat(Diagnoses.problems(json)).isEqualTo("warning slow-disk, note elections");
    assertThat(json.at("/problems/0/evidence")).hasSize(2);
    assertThat(json.at("/problems/0").toString()).doesNotContain("cp-1", "cp-2", "cp-3");
    assertThat(json.at("/problems/1/evidence")).hasSize(1);
    assertThat(json.at("/problems/1/observations")).hasSize(7);
  }

  @Test
  void thePageChartsTheSyncsOfAllMembers() throws IOException {
    Path page = directory.resolve("page.html");
    Stream<String> options = Stream.of("diagnose", "--html", page.toString());

    CliRun.runBare(Stream.concat(options, dumps(SEVEN).stream()).toArray(String[]::new))
        .endsWith(ExitCode.OK);

    assertThat(page)
        .content()
        .containsPattern("(?s)<svg.*cp-1 \\(leader\\).*cp-7: slow 23.*</svg>");
  }

  @Test
  void theStatusOfOneListedMemberIsNoAllClear() throws IOException {
    JsonNode json =
        Diagnoses.json(
            directory,
            """
            a1, started, a, http://a:2380, http://a:2379
            b2, started, b, http://b:2380, http://b:2379
            c3, started, c, http://c:2380, http://c:2379
            """,
            "http://a:2379, a1, 3.5.30, 20 MB, true, false, 4, 90, 90,");

    assertThat(json.path("status").asText()).isEqualTo("incomplete");
    assertThat(json.path("headline").asText()).contains("1 of 3");
    assertThat(json.path("unreadMembers")).extracting(JsonNode::asText).containsExactly("b", "c");
  }
}
