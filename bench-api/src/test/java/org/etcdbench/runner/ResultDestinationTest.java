package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory in place of a temporary file makes a write fail, also for root. */
class ResultDestinationTest {
  @TempDir private Path folder;

  private RunOptions options() {
    return new RunOptions(
        TestProfiles.of(
            """
        runs: 2
        driver: loopback
        generator-warmup: 0s
        warmup: { iterations: 0 }
        measurement: { iterations: 1, requests: 100 }
        scenarios: [{ operation: put }]
        """,
            "members=1"),
        new Site.Local(LocalEtcd.ANY, EtcdSecurity.NONE),
        Optional.of(folder),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Map.of(),
        Time.SYSTEM,
        Optional.of(new Invocation("run", List.of(), List.of())),
        /* allowOtherEtcd= */ false,
        /* dryRun= */ false);
  }

  private RunOutcome runAndBlock(String file, int fromIteration) throws Exception {
    RunListener blocker =
        new RunListener() {
          private int iterations;

          @Override
          public void iterationEnded(Scenario scenario, IterationResult iteration) {
            if (++iterations == fromIteration) {
              assertThat(
                      new File(folder.toFile().listFiles()[0], file + ".partial/blocked").mkdirs())
                  .isTrue();
            }
          }
        };
    return Runner.prepare(options(), new Experiment.Run(), line -> {})
        .run(new Silent(blocker))
        .get(0);
  }

  private record Silent(RunListener listener) implements RunnerListener {
    @Override
    public void progress(String line) {}

    @Override
    public void warning(String line) {}

    @Override
    public RunListener runs(int plan) {
      return listener;
    }
  }

  @Test
  void detectsAnUnwritableDirectoryBeforeMeasuring() throws IOException {
    try (ResultDestination destination =
        ResultDestination.open(Optional.of(folder), "it", options())) {
      destination.requireSpace();
      assertThat(destination.directory()).isEmptyDirectory();

      Files.createDirectory(destination.directory().resolve("space-check.partial"));
      assertThatThrownBy(destination::requireSpace).isInstanceOf(IOException.class);
    }
  }

  @Test
  void returnsTheFiguresOfAFirstRunThatCannotBeSaved() throws Exception {
    RunOutcome outcome = runAndBlock(ResultStore.LATENCY_LOG, 1);

    assertThat(outcome.result().status()).isEqualTo(BenchResult.Status.FAILED);
    assertThat(outcome.result().scenarios().get(0).ok().count()).isEqualTo(100);
    assertThat(outcome.directory()).isEmpty();
    assertThat(outcome.saveErrors()).singleElement().asString().contains(ResultStore.LATENCY_LOG);
  }

  @Test
  void suggestsResumingFromTheLastCheckpoint() throws Exception {
    RunOutcome outcome = runAndBlock(ResultStore.RUN_JSON, 2);

    Path saved = folder.resolve(outcome.result().id());
    assertThat(ResultStore.load(saved).status()).isEqualTo(BenchResult.Status.PARTIAL);
    assertThat(outcome.saveErrors()).last().asString().contains("--resume", saved.toString());
  }
}
