package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Fingerprint;
import org.etcdbench.core.result.PairSide;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.runner.LocalEtcd;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares two settings side by side on real members. */
class RegressionIT {

  private static final String PROFILE =
      """
      pairing: side-by-side
      members: 1
      runs: 4
      fresh-members: repetition
      generator-warmup: 0s
      warmup: { iterations: 1, requests: 200 }
      measurement: { iterations: 1, requests: 3000 }
      scenarios: [{ operation: put, load: 4/48 }]
      """;

  @TempDir private Path directory;

  @Test
  @SystemTest
  void aTimeLimitGivesBothSidesTheSameNumberOfRuns() throws IOException {
    CliRun run = compare("GOGC=100", "--max-time", "20s");
    Path results = directory.resolve("results");

    assertThat(run.code())
        .as(run.err())
        .isIn(ExitCode.REGRESSION, ExitCode.INCONCLUSIVE, ExitCode.OK);
    BenchResult first = ResultStore.load(Repo.list(results).get(0));
    BenchResult second = ResultStore.load(Repo.list(results).get(1));
    assertThat(List.of(first, second))
        .extracting(BenchResult::status)
        .containsOnly(BenchResult.Status.COMPLETE);
    assertThat(second.scenarios().get(0).runCount()).isEqualTo(first.scenarios().get(0).runCount());
    assertThat(second.profile().runGoal()).contains(new RunGoal(null, Duration.ofSeconds(20)));
  }

  @Test
  @SystemTest
  void loadsBothSidesAtOnceAndMeasuresTheCostOfFrequentGarbageCollection() throws IOException {
    CliRun run = compare("GOGC=5", "--json");

    // four runs on a loaded machine may be too few for significance
    assertThat(run.code())
        .as(run.err())
        .isIn(ExitCode.REGRESSION, ExitCode.INCONCLUSIVE, ExitCode.OK);
    JsonNode cpu = new ObjectMapper().readTree(run.out()).at("/decisions/0/figures/0");
    assertThat(cpu.path("metric").asText()).isEqualTo("cpu");
    assertThat(cpu.path("tolerance").asDouble()).isEqualTo(0.04);
    assertThat(cpu.path("ratio").asDouble()).isGreaterThan(1.2);
  }

  @Test
  @QuickSystemTest
  void eachSideRecordsItsPartnerAndItsBuildOutsideTheFingerprint() throws Exception {
    Path etcd = LocalEtcd.ANY.find("", System.getenv(), line -> {}).path();
    Path reference = wrapper("reference", etcd, "GitNotFound");
    Path build = wrapper("build", etcd, "f20bbad");
    Path results = directory.resolve("results");

    CliRun run = run("--etcd", reference + "," + build, "--runs", "2");

    assertThat(run.code()).as(run.err()).isNotIn(ExitCode.FAILED, ExitCode.USAGE);
    BenchResult a = ResultStore.load(Repo.list(results).get(0));
    BenchResult b = ResultStore.load(Repo.list(results).get(1));
    String checksum = Hashing.sha256().hashBytes(Files.readAllBytes(reference)).toString();
    assertThat(a.profile().pairSide()).contains(new PairSide(0, b.id(), checksum));
    assertThat(b.profile().pairSide()).contains(new PairSide(1, a.id(), null));
    assertThat(a.environment().etcdCommit()).isEmpty();
    assertThat(b.environment().etcdCommit()).contains("f20bbad");
    assertThat(Fingerprint.of(a).mismatches(Fingerprint.of(b))).isEmpty();
  }

  private Path wrapper(String name, Path etcd, String gitSha) throws IOException {
    Path script =
        Files.writeString(
            directory.resolve(name),
            """
            #!/bin/sh
            [ "$1" = --version ] || exec '%1$s' "$@"
            '%1$s' "$@" | sed 's/^Git SHA: .*/Git SHA: %2$s/'
            """
                .formatted(etcd, gitSha));
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return script;
  }

  private CliRun compare(String variable, String... options) throws IOException {
    return run(
        Stream.concat(Stream.of("--against", "etcd.env." + variable), Stream.of(options))
            .toArray(String[]::new));
  }

  private CliRun run(String... options) throws IOException {
    Path profile = Files.writeString(directory.resolve("pair.yaml"), PROFILE);
    Stream<String> command =
        Stream.of(
            "run",
            profile.toString(),
            "--out",
            directory.resolve("results").toString(),
            "--work-dir",
            directory.resolve("work").toString());
    return CliRun.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }
}
