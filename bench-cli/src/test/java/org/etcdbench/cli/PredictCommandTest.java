package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PredictCommandTest {
  private static final String REFERENCE =
      Repo.root().resolve("results/reference/20270105T195943Z-cluster-size").toString();

  @TempDir private Path directory;

  @Test
  void predictsTheSevenMembersOfAStoredResultFromItsThree() throws IOException {
    CliRun run =
        CliRun.runBare(
            "predict",
            REFERENCE,
            "--members",
            "7",
            "-o",
            "json",
            "--markdown",
            directory.resolve("out.md").toString());

    JsonNode saturated =
        new ObjectMapper().readTree(run.endsWith(ExitCode.OK).out()).at("/tests/1/predictions/0");
    // measured with 7 members in the same result
    assertThat(saturated.at("/predicted_qps/value").asDouble()).isCloseTo(482, withinPercentage(5));
    assertThat(saturated.at("/predicted_bottleneck").asText()).isEqualTo("leader CPU");
    assertThat(directory.resolve("out.md")).content().contains("PREDICTED");
    JsonNode change =
        new ObjectMapper()
            .readTree(run.out())
            .get("headline")
            .valueStream()
            .filter(one -> one.get("metric").asText().equals("qps"))
            .findFirst()
            .orElseThrow();
    assertThat(change.get("basis").asText()).isEqualTo("predicted");
    assertThat(change.get("ratio").asDouble())
        .isCloseTo(482.0 / 578, withinPercentage(5))
        .isStrictlyBetween(change.get("low").asDouble(), change.get("high").asDouble());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --members 7 --remove m9    | there is no voting member 'm9'
          --remove m2 --leader m2    | only one of these
          --remove m2 --sync 1ms     | none joins
          --link 1GB                 | such as 1Gbit
          --slo range.p99<1ms        | only the mean, p99 and qps of puts
          --saturate                 | --saturate requires --endpoints
          --endpoints 127.0.0.1:1    | either a saved result, or a cluster
          --members 11               | at most 9 members
          --sync 28                  | --sync: a delay must be a number and a unit
          --sync 1ms,2ms,3ms         | one for each of the 4 new members
          --cpus 0                   | --cpus must be > 0
          --hosts h1 --sync 1ms      | cannot be used with --sync
          --hosts h1,h2              | 4 new members need 4 hosts, but --hosts lists 2
          """)
  void refusesBadOptions(String options, String message) {
    String[] args =
        Stream.concat(Stream.of("predict", REFERENCE), Stream.of(options.split(" ", -1)))
            .toArray(String[]::new);

    assertThat(CliRun.runBare(args).endsWith(ExitCode.USAGE).err()).contains(message);
  }

  @ParameterizedTest
  @CsvSource({"mean<1s, 0", "mean<10ms, 10", "p99<1s, 11"})
  void exitsWithTheVerdictOfATarget(String target, int code) {
    // the result also has 100 clients, whose p99 is not predicted
    CliRun.runBare("predict", REFERENCE, "--members", "7", "--sync", "28ms", "--slo", target)
        .endsWith(code);
  }

  @Test
  void namesTheMissingProgramOfASyncDelay() {
    assertThat(
            CliRun.runBare("run", "slow-members", "--out", directory.toString())
                .endsWith(ExitCode.USAGE)
                .err())
        .contains("requires the program strace");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void refusesToSimulateOnMembersThatAreNotLocal() {
    assertThat(
            CliRun.runBare("run", "slow-members", "--hosts", "h[1:7]")
                .endsWith(ExitCode.USAGE)
                .err())
        .contains(
            "sync-delay and leader apply only to local members; remove them, or use -p sync-delay=0ms -p leader=any");
  }
}
