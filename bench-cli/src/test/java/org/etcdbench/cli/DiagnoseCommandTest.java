package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiagnoseCommandTest {
  private static final String STATUS =
      Repo.root().resolve("docs/examples/endpoint-status.txt").toString();

  @TempDir private Path directory;

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  static JsonNode json(String... args) throws IOException {
    String[] all =
        Stream.concat(Stream.of("diagnose", "--json"), Stream.of(args)).toArray(String[]::new);
    return new ObjectMapper().readTree(CliRun.runBare(all).endsWith(ExitCode.OK).out());
  }

  @Test
  void ranksTheProblemsOfAllInputsTogether() throws IOException {
    String log = file("m1.log", LogsCommandTest.PASTED + "panic: invalid database\n");

    JsonNode json = json(file("fio.txt", "99th percentile of fsync is 30000000 ns"), STATUS, log);

    assertThat(json.path("status").asText()).isEqualTo("critical");
    assertThat(json.path("problems").findValuesAsText("code"))
        .containsExactly("damaged-data", "large-lists", "slow-disk", "data-bug");
    assertThat(json.path("problems").findValuesAsText("source"))
        .containsSubsequence("log", "log", "disk-test", "status");
    JsonNode sync = json.at("/problems/2/observations/0");
    assertThat(sync.path("signal").asText()).isEqualTo("wal-sync-p99-ms");
    assertThat(sync.path("value").asDouble()).isEqualTo(30);
  }

  @Test
  void aFastDiskAloneIsNoAllClear() throws IOException {
    JsonNode json = json(file("fio.txt", "99th percentile of fsync is 900000 ns"));

    assertThat(json.path("status").asText()).isEqualTo("incomplete");
    assertThat(json.path("notChecked")).hasSize(3);
  }

  @Test
  void inputStaysTextInTheTerminalAndThePage() throws IOException {
    Path page = directory.resolve("page.html");
    String health = file("health.txt", "a:2379 is unhealthy: <script>a\u001b[2J</script>");

    String out =
        CliRun.runBare("diagnose", health, "--html", page.toString()).endsWith(ExitCode.OK).out();

    assertThat(out).contains("<script>a").doesNotContain("\u001b");
    assertThat(page).content().contains("&lt;script&gt;a").doesNotContain("<script>a", "\u001b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"logs", "import", "report", "run"})
  void otherCommandsPointHere(String command) {
    assertThat(CliRun.runBare(command, STATUS).endsWith(ExitCode.USAGE).err())
        .contains(" diagnose ");
  }

  @Test
  void membersThatDoNotRespondAreAnErrorUnlessThereIsOtherEvidence() throws IOException {
    String gone = "http://127.0.0.1:" + FreePorts.next();

    CliRun.runBare("diagnose", "--endpoints", gone).endsWith(ExitCode.FAILED);
    assertThat(json("--endpoints", gone, STATUS).path("problems").findValuesAsText("code"))
        .contains("member-down");
  }

  @Test
  void aDamagedResultIsNotTakenForTheOutputOfEtcdctl() throws IOException {
    String result = file("copy.json", "{\"members\":[{\"raftTerm\":2,\"peerUrls\":[],\"status\":{");

    assertThat(CliRun.runBare("report", result).endsWith(ExitCode.USAGE).err())
        .doesNotContain(" diagnose ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--since 1h",
        "--cacert ca.pem",
        "--interval 0s",
        "--metrics-urls http://localhost",
        "--prometheus localhost",
        "--prometheus http://user:secret@localhost",
        "--prometheus http://localhost --since 1s",
        "--prometheus http://localhost --selector up}"
      })
  void refusesInvalidOptionsBeforeItConnects(String options) {
    CliRun run = CliRun.runBare(("diagnose " + options).split(" ", -1)).endsWith(ExitCode.USAGE);

    assertThat(run.err()).contains("--").doesNotContain("secret");
  }
}
