package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.store.ResultStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the files which users forward have no passwords, and name no person. */
class SharedFilesTest {
  private static final String LOG =
      LogsCommandTest.PASTED
          + LogsCommandTest.PASTED
              .replace("/registry/replicasets", "/users/alice@example.org")
              .replace("10:00:0", "10:01:0")
              .replace("612.5ms", "912.5ms")
              .replace("613ms", "913ms")
          + """
          {"level":"warn","ts":"2025-03-05T10:02:00Z","caller":"etcdserver/util.go:123","msg":"failed to apply request","request":"header:<ID:1 username:\\"bob\\" > put:<key:\\"/sessions/4f9a7c1e\\" value_size:1 >","error":"etcdserver: corrupt cluster"}
          time="2025-03-05T10:02:01Z" level=error msg="etcd snapshot failed: k3s --token hunter2 --etcd-s3-secret-key hunter2"
          """;

  private static final String OUTPUT =
      """

      Summary:
        Total:\t1.0000 secs.
        Slowest:\t0.0200 secs.
        Fastest:\t0.0005 secs.
        Average:\t0.0010 secs.
        Stddev:\t0.0005 secs.
        Requests/sec:\t1000.0000

      """;

  /** Has four secrets, of which the last has no form that a pattern could recognize. */
  private static final String SESSION =
      """
      $ sshpass -p hunter2 ssh root@node-1
      $ echo hunter2 | sudo -S systemctl status etcd
      $ export ETCD_ROOT_PW=hunter2
      $ etcdctl get /app/db
      /app/db
      old-hunter2
      """;

  private static final String TRANSCRIPT =
      "$ export ETCDCTL_USER=root:hunter2\n$ export ETCDCTL_PASSWORD='hunter2'\n"
          + "$ benchmark --endpoints http://root:hunter2@a:2379 put --key-size 8 --total 1000\n"
          + OUTPUT
          + "$ benchmark --endpoints http://root:hunter2@b:2379 put --key-size 8 --total 1000\n"
          + OUTPUT.replace("0.0200", "0.0300")
          + SESSION
          + "$ benchmark --endpoints http://root:hunter2@b:2379 put --key-size 8 --total 1000\n"
          + OUTPUT.replace("0.0200", "0.0400");

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"logs", "diagnose"})
  void onlyTheTerminalShowsPrivatePrefixesOfALog(String command) throws IOException {
    String log = Files.writeString(directory.resolve("m1.log"), LOG).toString();
    Path page = directory.resolve("page.html");

    String text = run(command, log, "--full", "--html", page.toString());
    String json = run(command, log, "-o", "json");

    assertThat(text).contains("/users/alice@example.org/").doesNotContain("hunter2");
    assertThat(Files.readString(page)).contains("/registry/replicasets/", "--token ***");
    assertThat(List.of(json, Files.readString(page)))
        .allSatisfy(
            shared ->
                assertThat(shared)
                    .containsPattern("/users/#[0-9a-f]{6}/")
                    .contains("/sessions/*")
                    .doesNotContain("alice", "bob", "4f9a7c1e", "hunter2"));
  }

  private static String run(String... args) {
    return CliRun.runBare(args).endsWith(ExitCode.OK).out();
  }

  private Path imported(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("runs.txt"), text);
    Path results = directory.resolve("results");
    assertThat(run("import", file.toString(), "-p", "members=3", "--out", results.toString()))
        .doesNotContain("hunter2");
    try (Stream<Path> saved = Files.list(results)) {
      return saved.filter(Files::isDirectory).findFirst().orElseThrow();
    }
  }

  private static void assertNoSecretIn(Path result) throws IOException {
    try (Stream<Path> files = Files.list(result)) {
      assertThat(files.toList())
          .allSatisfy(file -> assertThat(Files.readString(file)).doesNotContain("hunter2"));
    }
  }

  @Test
  void anImportSavesNoSecretAndNoCopyOfItsInput() throws IOException {
    Path result = imported(TRANSCRIPT);

    assertNoSecretIn(result);
    assertThat(Files.readString(result.resolve("run.json"))).doesNotContain("Summary:");
  }

  /** Gives an import the copy of its input, and the logins in its rows, that stored ones have. */
  private Path storedImport() throws IOException {
    Path runJson = imported(TRANSCRIPT).resolve("run.json");
    JsonMapper mapper = new JsonMapper();
    JsonNode result = mapper.readTree(Files.readString(runJson).replace("***@", "root:hunter2@"));
    result.withObject("/profile").put("text", SESSION);
    return Files.writeString(runJson, mapper.writeValueAsString(result));
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "html", "markdown", "json", "csv", "jmh"})
  void aStoredImportIsReportedWithoutItsInputAndIsNotRewritten(String format) throws IOException {
    Path runJson = storedImport();
    String stored = Files.readString(runJson);

    assertThat(run("report", runJson.toString(), "--format", format))
        .doesNotContain("hunter2", "sshpass");
    assertThat(runJson).hasContent(stored);
  }

  @Test
  void theSummaryOfAStoredImportLacksItsInput() throws IOException {
    assertThat(ResultStore.loadSummary(storedImport()).profile().text()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"logs", "diagnose"})
  void otherLinesOfASessionAreNotQuoted(String command) throws IOException {
    String session =
        SESSION
            + """
            $ etcdctl --endpoints http://root:hunter2@10.0.0.1:2379 endpoint health
            http://root:hunter2@10.0.0.1:2379 is unhealthy: failed to commit proposal: token=hunter2
            $ kubectl logs --token hunter2 etcd-0
            """;
    String file = Files.writeString(directory.resolve("a.txt"), session + LOG + SESSION).toString();
    Path page = directory.resolve("page.html");

    String text = run(command, file, "--full", "--html", page.toString());

    assertThat(List.of(text, run(command, file, "-o", "json"), Files.readString(page)))
        .allSatisfy(shown -> assertThat(shown).doesNotContain("hunter2", "sshpass"));
  }

  @Test
  void aDamagedRowIsNamedByItsLine() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("a.txt"), "\n10.0.0.1:2379, 8e9e, 3.5.16, 25 MB, true, 2, hunter2\n");

    CliRun run = CliRun.runBare("diagnose", file.toString()).endsWith(ExitCode.USAGE);

    assertThat(run.err()).contains("a.txt, line 2").doesNotContain("hunter2");
  }

  @Test
  void labelsThatDifferOnlyInAPasswordStayDistinct() throws IOException {
    Path result = imported("variant,operation,qps\nuser=a:hunter2,put,1\nuser=a:hunter3,put,2\n");

    assertThat(ResultStore.load(result).scenarios())
        .extracting(row -> row.scenario().variant())
        .containsExactly("user=a:***", "user=a:*** (2)");
  }

  @Test
  void labelsThatOnlyResembleSecretsStillIdentifyTheirTests() throws IOException {
    Path result = imported("variant,operation,qps\ntoken=a,put,100\ntoken=b,put,200\n");

    assertThat(ResultStore.load(result).scenarios())
        .extracting(row -> row.scenario().variant())
        .containsExactly("token=a", "token=b");
  }
}
