package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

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

  private static final String TRANSCRIPT =
      "$ export ETCDCTL_USER=root:hunter2\n$ export ETCDCTL_PASSWORD='hunter2'\n"
          + "$ benchmark --endpoints http://root:hunter2@a:2379 put --key-size 8 --total 1000\n"
          + OUTPUT
          + "$ benchmark --endpoints http://root:hunter2@b:2379 put --key-size 8 --total 1000\n"
          + OUTPUT.replace("0.0200", "0.0300");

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

  @Test
  void anImportSavesNoPassword() throws IOException {
    Path result = imported(TRANSCRIPT);

    try (Stream<Path> files = Files.list(result)) {
      assertThat(files.toList())
          .allSatisfy(file -> assertThat(Files.readString(file)).doesNotContain("hunter2"));
    }
    assertThat(ResultStore.load(result).profile().text())
        .contains("ETCDCTL_USER=root:***", "http://***@a:2379 put --key-size 8 --total 1000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"html", "markdown", "json", "csv"})
  void aStoredImportWithPasswordsIsReportedWithoutThem(String format) throws IOException {
    Path runJson = imported(TRANSCRIPT).resolve("run.json");
    Files.writeString(
        runJson, Files.readString(runJson).replace("***@", "root:***@").replace("***", "hunter2"));

    assertThat(run("report", runJson.toString(), "--format", format)).doesNotContain("hunter2");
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
