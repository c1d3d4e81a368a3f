package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.util.BuiltInProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;

/** Tests the conventions shared by all commands. */
class ConventionsTest {
  private static final String REFERENCE =
      "../bench-model/src/test/results/20261220T081150Z-cluster-size";

  @TempDir private Path directory;

  private CliRun shortRun(String options) {
    return CliRun.runBare(
        (options
                + " quick --driver loopback --runs 1 -p load=1/1 -p members=1 -p generator-warmup=0s"
                + " -p warmup.iterations=0 -p measurement.requests=2000 --out "
                + directory)
            .split(" "));
  }

  @Test
  void everyCommandThatAnswersCanDoSoInJson() {
    assertThat(Manual.commands(DocsTest.commandLine().getCommandSpec()))
        .filteredOn(command -> command.findOption("-o") == null)
        .extracting(CommandSpec::name)
        .containsOnly("etcd-bench", "cluster", "completion", "help", "workers");
  }

  @ParameterizedTest
  @CsvSource({
    "profiles, /profiles/0/name, quick",
    "report " + REFERENCE + ", /base, 3",
    "compare --base 7 " + REFERENCE + ", /base, 7"
  })
  void printsJsonAlone(String command, String field, String value) throws IOException {
    CliRun run = CliRun.runBare((command + " -o json").split(" ")).endsWith(ExitCode.OK);

    assertThat(new ObjectMapper().readTree(run.out()).at(field).asText()).isEqualTo(value);
  }

  @Test
  void quietPrintsTheAnswerAloneAndVerboseEachStep() {
    CliRun quiet = shortRun("-q run").measures(directory);

    assertThat(quiet.out()).contains("requests/s");
    assertThat(quiet.err()).isEmpty();
    assertThat(shortRun("run -v").measures(directory).err()).contains("Iteration");
    shortRun("run -q -v").endsWith(ExitCode.USAGE);
  }

  @Test
  void aPrintedProfileCanBeRun() throws IOException {
    Path mine =
        Files.writeString(
            directory.resolve("mine.yaml"), CliRun.runBare("profiles", "watch").out());

    assertThat(mine)
        .content()
        .contains(Repo.root().resolve("docs/profile.schema.json").toUri().toString());
    CliRun.runBare("run", mine.toString(), "--dry-run").endsWith(ExitCode.OK);
    assertThat(CliRun.runBare("profiles").out().lines())
        .hasSameSizeAs(BuiltInProfiles.names())
        .allMatch(line -> line.endsWith("?"));
  }

  @Test
  void anAddressThatCannotBeServedIsRefusedAndLeavesNothing() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(
              shortRun("run --prometheus 127.0.0.1:" + taken.getLocalPort())
                  .endsWith(ExitCode.USAGE)
                  .err())
          .contains("cannot listen");
    }
    assertThat(shortRun("run --prometheus :99999").endsWith(ExitCode.USAGE).err())
        .contains("such as :9464");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aProfileIsListedWithTheCommandThatAnswersItsQuestion() {
    assertThat(CliRun.runBare("profiles").out())
        .containsPattern("run +kubernetes ")
        .containsPattern("disturb +failures ");
  }
}
