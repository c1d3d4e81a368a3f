package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.result.store.StoreSamples;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests saving and cleanup when a run is interrupted or killed during an iteration. */
class ProcessIT {

  @TempDir private Path directory;
  private Path results;
  private Path work;
  private Path profile;

  /** A short run, then one that lasts longer than any test. */
  @BeforeEach
  void writeAProfile() throws IOException {
    results = directory.resolve("results");
    work = directory.resolve("work");
    profile =
        Files.writeString(
            directory.resolve("long.yaml"),
            """
            members: 1
            runs: 1
            generator-warmup: 0s
            warmup: { iterations: 0 }
            measurement: { iterations: 1 }
            key-space: 50
            scenarios:
              - operation: put
                measurement: { requests: 50 }
              - operation: range
                rate: 500
                measurement: { time: 5m }
            """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"INT", "TERM"})
  @SystemTest
  void keepsWhatItMeasuredAndCleansUpWhenToldToEnd(String signal) throws Exception {
    try (Child child = start()) {
      child.awaitIteration(2);
      assertThat(Child.processesOf(work)).isNotEmpty();

      child.signal(signal);

      assertThat(child.exitWithin(Await.LIMIT)).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(Child.processesOf(work)).isEmpty();
      assertThat(Repo.names(work)).containsExactly(".etcd-bench.lock");
      interruptedInItsSecondRun(ResultStore.load(result()));
      assertThat(Repo.names(result()))
          .contains("jmh.json", "latency.hlog", "report.html", "results.csv", "run.json")
          .noneMatch(name -> name.endsWith(".partial"));
      assertThat(child.out())
          .containsIgnoringWhitespaces("PARTIAL", "the benchmark was interrupted");
      assertThat(CliRun.run("report", "--full", result().toString()).endsWith(ExitCode.OK).out())
          .isEqualTo(child.out());
    }
  }

  @Test
  void keepsWhatItMeasuredWhenCtrlCEndsItsMembersToo() throws Exception {
    try (Child child = start()) {
      assumeTrue(child.leadsGroup(), "no process groups to be had here");
      child.awaitIteration(2);

      child.pressCtrlC();

      assertThat(child.exitWithin(Await.LIMIT)).as(child.err()).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(Child.processesOf(work)).isEmpty();
      assertThat(Repo.names(work)).containsExactly(".etcd-bench.lock");
      interruptedInItsSecondRun(ResultStore.load(result()));
    }
  }

  private static void interruptedInItsSecondRun(BenchResult kept) {
    assertThat(kept.status()).isEqualTo(BenchResult.Status.INTERRUPTED);
    assertThat(kept.scenarios()).hasSize(2);
    assertThat(kept.scenarios().get(0).ok().count()).isEqualTo(50);
    BusyMachine.isTheOnlyExcuseOf(kept.scenarios().get(0));
    RunResult cut = kept.scenarios().get(1).runs().get(0);
    assertThat(cut.ok().count()).isPositive();
    assertThat(cut.findings())
        .extracting(Finding::code)
        .contains(Finding.Code.INTERRUPTED)
        .doesNotContain(Finding.Code.NO_ANSWER);
  }

  @Test
  @QuickSystemTest
  void leavesNoResultWhenToldToEndBeforeAnythingWasMeasured() throws Exception {
    try (Child child = start("-p", "generator-warmup=5m")) {
      Await.until(
          "its members",
          () -> child.err().contains("# Warming up") && !Child.processesOf(work).isEmpty());

      child.signal("INT");

      assertThat(child.exitWithin(Await.LIMIT)).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(child.err()).contains("interrupted").doesNotContain("\tat ");
      assertThat(child.out()).isEmpty();
      assertThat(Child.processesOf(work)).isEmpty();
      assertThat(Repo.names(results)).isEmpty();
      assertThat(Repo.names(work)).containsExactly(".etcd-bench.lock");
    }
  }

  @Test
  @SystemTest
  void canBeReportedWhileItRunsAndAfterItWasKilled() throws Exception {
    try (Child child = start()) {
      child.awaitIteration(2);
      partialAfterItsFirstRun();

      child.signal("KILL");

      child.exitWithin(Await.LIMIT);
      Await.until("the members' end", () -> Child.processesOf(work).isEmpty());
      partialAfterItsFirstRun();
      assertThat(Repo.names(work)).hasSize(2).contains(".etcd-bench.lock");
      theNextRunRemovesWhatWasLeft();
    }
  }

  @Test
  @SystemTest
  void keepsAllButTheLastMinuteOfALongIterationWhenItIsKilled() throws Exception {
    try (Child child = start("-p", "operation=range", "-p", "measurement.time=5m")) {
      child.awaitIteration(1);
      Path saved = result().resolve("run.json");
      Await.until("the first save", () -> Files.exists(saved));

      child.signal("KILL");
      child.exitWithin(Await.LIMIT);
    }

    BenchResult kept = ResultStore.load(result());
    assertThat(kept.status()).isEqualTo(BenchResult.Status.PARTIAL);
    RunResult cut = kept.scenarios().get(0).runs().get(0);
    assertThat(cut.findings()).extracting(Finding::code).contains(Finding.Code.INTERRUPTED);
    assertThat(cut.ok().count()).isPositive();
    assertThat(cut.measured().get(0).windowNs()).isGreaterThan(40_000_000_000L);
    assertThat(StoreSamples.loadSeries(result()))
        .filteredOn(entry -> entry.point().source().equals(SeriesPoint.LOAD))
        .hasSizeGreaterThan(40);
    CliRun report = CliRun.run("report", "--full", result().toString()).endsWith(ExitCode.OK);
    assertThat(report.out()).contains("PARTIAL", "INTERRUPTED", "etcd.range");
  }

  private void partialAfterItsFirstRun() throws IOException {
    BenchResult kept = ResultStore.load(result());
    assertThat(kept.status()).isEqualTo(BenchResult.Status.PARTIAL);
    assertThat(kept.scenarios()).hasSize(1);
    CliRun report = CliRun.run("report", "--full", result().toString()).endsWith(ExitCode.OK);
    assertThat(report.out())
        .containsPattern("PARTIAL +1 run of 1 scenario measured")
        .contains("etcd.put");
  }

  private void theNextRunRemovesWhatWasLeft() {
    CliRun.run(
            "run",
            profile.toString(),
            "-p",
            "measurement.time=500ms",
            "--work-dir",
            work.toString(),
            "--out",
            directory.resolve("next").toString())
        .measures(directory.resolve("next"));
    assertThat(Repo.names(work)).containsExactly(".etcd-bench.lock");
  }

  @Test
  @SystemTest
  void isNoResultWhenItWasKilledInItsFirstRun() throws Exception {
    try (Child child = start("-p", "operation=range", "-p", "measurement.time=5m")) {
      child.awaitIteration(1);

      child.signal("KILL");

      child.exitWithin(Await.LIMIT);
      Await.until("the members' end", () -> Child.processesOf(work).isEmpty());
      assertThat(Repo.names(result())).doesNotContain("run.json");
      CliRun report = CliRun.run("report", result().toString()).endsWith(ExitCode.USAGE);
      assertThat(report.err()).contains(result().toString(), "before its first checkpoint");
      assertThat(report.out()).isEmpty();
    }
  }

  private Child start(String... more) throws IOException, InterruptedException {
    List<String> all =
        new ArrayList<>(
            List.of(
                "run",
                "--full",
                profile.toString(),
                "--out",
                results.toString(),
                "--work-dir",
                work.toString()));
    all.addAll(List.of(more));
    return Child.start(directory, all.toArray(String[]::new));
  }

  private Path result() {
    List<Path> made = Repo.list(results);
    assertThat(made).hasSize(1);
    return made.get(0);
  }
}
