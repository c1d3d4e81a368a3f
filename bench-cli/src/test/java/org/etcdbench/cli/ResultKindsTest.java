package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.result.store.Summaries;
import org.etcdbench.report.trend.TestBed;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs, capacity searches and disturbances of one profile in one folder. */
class ResultKindsTest {

  @TempDir private Path folder;

  private final Result disturbance =
      EtcdBench.load(
          Repo.root()
              .resolve(
                  "bench-model/src/test/resources/org/etcdbench/core/result/store/e668f1c/disturb"));

  /** The same rows and profile as the disturbance, a day earlier, but without its events. */
  private Path earlierRun() throws IOException {
    BenchResult rows =
        RecordBuilder.copyOf(disturbance.details()).with(BenchResult::disturbance, null).build();
    return KeptResults.keep(folder, rows.startedAt().minus(Duration.ofDays(1)).toString(), rows);
  }

  @Test
  void gateNeverComparesADisturbanceWithARun() throws IOException {
    Path run = earlierRun();
    disturbance.keep(folder);
    String latest = folder.resolve("latest").toString();

    assertThat(
            CliRun.runBare("gate", "--baseline", folder.toString(), latest)
                .endsWith(ExitCode.NOT_COMPARABLE)
                .err())
        .contains("is a run, not a disturbance");
    assertThat(
            CliRun.runBare("gate", "--ignore-fingerprint", "--baseline", run.toString(), latest)
                .endsWith(ExitCode.NOT_COMPARABLE)
                .err())
        .contains("different kinds of result");
  }

  @Test
  void trendKeepsADisturbanceOutOfTheSeriesOfRuns() throws IOException {
    List<ResultSummary> both = new ArrayList<>();
    for (Path result : List.of(earlierRun(), disturbance.keep(folder))) {
      // the second reading comes from the cache
      new Summaries().load(result);
      both.add(new Summaries().load(result));
    }

    assertThat(both)
        .extracting(ResultSummary::kind)
        .containsExactly(ResultKind.RUN, ResultKind.DISTURBANCE);
    assertThat(TestBed.of(both.get(0))).isNotEqualTo(TestBed.of(both.get(1)));
  }

  @Test
  void gateExplainsWhyItCannotCheckACapacitySearch() throws Exception {
    BenchResult search = new SyntheticResults("quick").capacity(1, 3);
    Path earlier = keep(search, 1, search.scenarios());
    Path later = keep(search, 2, search.scenarios().subList(0, 1));

    assertThat(
            CliRun.runBare("gate", "--baseline", earlier.toString(), later.toString())
                .endsWith(ExitCode.NOT_COMPARABLE)
                .err())
        .contains("gate cannot check a capacity search", "--at-least");
  }

  private Path keep(BenchResult search, int day, List<ScenarioResult> rows) throws IOException {
    Instant at = search.startedAt().plus(Duration.ofDays(day));
    try (ResultStore store = ResultStore.create(folder, at, search.profile().name())) {
      store.finish(
          RecordBuilder.copyOf(search)
              .with(BenchResult::id, store.id())
              .with(BenchResult::startedAt, at)
              .with(BenchResult::endedAt, at.plusSeconds(60))
              .with(BenchResult::scenarios, rows)
              .build());
      return store.directory();
    }
  }
}
