package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.WorkerResults;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Several workers, as threads of this process, on a real member. */
class WorkersIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path work;

  private static LocalMember member;

  @TempDir private Path directory;

  @BeforeAll
  static void start() throws Exception {
    member = LocalMember.start(work);
  }

  @AfterAll
  static void stop() throws Exception {
    member.close();
  }

  /** Runs the command concurrently, once for each set of options. */
  private List<CliRun> together(String command, String scenarios, String... each)
      throws IOException {
    Path profile =
        Files.writeString(
            directory.resolve("mine.yaml"),
            "{ runs: 1, generator-warmup: 0s, stop-if: never, target: all, key-space: 1001, warmup: { time: 200ms },"
                + " measurement: { iterations: 1, time: 2s }, scenarios: ["
                + scenarios
                + "] }");
    String common =
        command
            + " "
            + profile
            + " --endpoints "
            + member.url()
            + " --out "
            + directory.resolve("results")
            + " --run-name "
            + directory.getFileName()
            + " --worker ";
    List<CompletableFuture<CliRun>> calls =
        Stream.of(each)
            .map(
                own ->
                    CompletableFuture.supplyAsync(
                        () -> CliRun.runBare((common + own).split(" ")),
                        call -> new Thread(call).start()))
            .toList();
    return calls.stream().map(CompletableFuture::join).toList();
  }

  private BenchResult result() throws IOException {
    return ResultStore.load(Repo.list(directory.resolve("results")).get(0));
  }

  private static List<Long> requests(ScenarioResult row) {
    return row.runs().get(0).workers().each().stream().map(WorkerResults.Worker::requests).toList();
  }

  @Test
  void splitsLoadsAcrossWorkersAndReportsThoseThatCannotBeSplit() throws IOException {
    List<CliRun> ends =
        together(
            "run",
            "{ mix: { create: 25, remove: 25, range: 50 }, rate: 100, conns: 4, watchers: 4 },"
                + " { operation: put, load: 2/5, measurement: { requests: 101 } }",
            "1/3",
            "2/3",
            "3/3");

    assertThat(ends.get(0).measures(directory.resolve("results")).err())
        .contains("WARNING: 2 of 3 workers generate load for m1-put");
    assertThat(ends.get(2).endsWith(ExitCode.OK).out()).isEmpty();
    List<ScenarioResult> rows = result().scenarios();
    assertThat(rows).allSatisfy(row -> assertThat(row.errors()).isZero());
    assertThat(requests(rows.get(0))).containsExactly(67L, 67L, 66L);
    assertThat(rows.get(6).requests())
        .as("an event for each creation")
        .isEqualTo(rows.get(2).requests())
        .isCloseTo(50, within(4L));
    assertThat(rows.get(0).verdict().label()).doesNotContain("PROMISE_BROKEN");
    assertThat(requests(rows.get(7))).containsExactly(51L, 50L);
  }

  @Test
  @SystemTest
  void bothWorkersSendTheLoadOfACapacityCheck() throws IOException {
    together(
            "capacity --quick --at-least 100 --max-rate 100 --slo p50<0.001ms",
            "{ operation: put, load: 2/2 }",
            "1/2",
            "2/2")
        .get(1)
        .endsWith(ExitCode.OK);

    assertThat(result().searches().get(0).trials())
        .isNotEmpty()
        .allSatisfy(trial -> assertThat(trial.latePct()).isCloseTo(100, within(0.01)));
    assertThat(requests(result().scenarios().get(0))).hasSize(2).allMatch(count -> count > 0);
  }

  @Test
  @SystemTest
  void loadsThatRunAtOnceAreEndedByTheFirst() throws IOException {
    List<CliRun> ends =
        together(
            "disturb --observe --time 8s",
            "{ operation: [put, range], conns: 2, rate: 50 }",
            "1/2",
            "2/2");

    assertThat(ends.get(0).code()).as(ends.get(0).err()).isIn(ExitCode.OK, ExitCode.INVALID);
    ends.get(1).endsWith(ExitCode.OK);
    assertThat(result().scenarios()).allSatisfy(BusyMachine::isTheOnlyExcuseOf);
    assertThat(result().scenarios().subList(0, 2))
        .allSatisfy(row -> assertThat(requests(row)).hasSize(2).allMatch(count -> count > 0));
  }

  @ParameterizedTest
  @CsvSource({
    "2/3, 'workers, not '",
    "2/2 -p seed=7, 'has a different command, profile'",
    "1/2, two runs have the same name"
  })
  void workersThatDoNotBelongTogetherAllRefuse(String second, String why) throws IOException {
    assertThat(together("run", "{ operation: put }", "1/2", second))
        .allSatisfy(end -> assertThat(end.endsWith(ExitCode.USAGE).err()).contains(why));
    assertThat(directory.resolve("results")).doesNotExist();
  }

  @Test
  void missingWorkersAreNamed() throws IOException {
    assertThat(
            together("run --wait 1s", "{ operation: put }", "2/3")
                .get(0)
                .endsWith(ExitCode.FAILED)
                .err())
        .contains("workers joined within 1s (missing: 1, 3)");
  }
}
