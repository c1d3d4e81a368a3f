package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultCheckpointerTest {
  @TempDir private Path directory;

  /** A crashed container may leave no readable log. */
  @Test
  void continuesIfLogsCannotBeSaved() throws Exception {
    FakeCluster cluster = new FakeCluster(3);
    cluster.cannotKeepLogs("the log of m1 cannot be read");
    List<Integer> told = new ArrayList<>();
    RunListener next =
        new RunListener() {
          @Override
          public void runWentWrong(Scenario scenario, int run, Cluster of) {
            told.add(run);
          }
        };
    List<String> warnings = new ArrayList<>();
    try (ResultStore store =
        ResultStore.create(directory, Instant.parse("2026-01-31T12:00:00Z"), "it")) {
      RunListener.both(
              new ResultCheckpointer(store, warnings::add, Time.SYSTEM, result -> result), next)
          .runWentWrong(Scenarios.put(3, 1), 2, cluster);
    }

    assertThat(told).containsExactly(2);
    assertThat(warnings)
        .containsExactly("cannot save the members' logs: the log of m1 cannot be read");
  }

  @Test
  void checkpointsThatTakeLongAreMadeLessOftenButAlwaysAtAnInterruption() throws Exception {
    BenchResult sample =
        ResultStore.load(
            Path.of("..").resolve("bench-model/src/test/results/20261220T081150Z-cluster-size"));
    RunResult run = sample.scenarios().get(0).runs().get(0);
    // the clock advances one second per reading, so each checkpoint takes a second
    AtomicLong clock = new AtomicLong();
    Time slow =
        (Time)
            Proxy.newProxyInstance(
                Time.class.getClassLoader(),
                new Class<?>[] {Time.class},
                (proxy, method, args) -> clock.addAndGet(1_000_000_000));
    List<Integer> kept = new ArrayList<>();

    try (ResultStore store = ResultStore.create(directory, sample.startedAt(), "it")) {
      ResultCheckpointer keeper =
          new ResultCheckpointer(store, warning -> {}, slow, result -> result);
      BenchResult soFar =
          RecordBuilder.copyOf(sample)
              .with(BenchResult::id, store.id())
              .with(BenchResult::status, BenchResult.Status.PARTIAL)
              .with(BenchResult::scenarios, List.of())
              .build();
      for (int i = 1; i <= 35; i++) {
        keeper.runEnded(
            Scenarios.put(3, 1),
            i < 35 ? run : run.with(new Finding(Finding.Code.INTERRUPTED, "")),
            soFar);
        if (Files.deleteIfExists(store.directory().resolve("run.json"))) {
          kept.add(i);
        }
      }
    }

    assertThat(kept).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 30, 35);
  }
}
