package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.cluster.EtcdForTests;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.result.store.ResultStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code disturb} on members that it starts. */
class DisturbIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  @Test
  void killsTheLeaderAuditsTheWritesAndSavesAResultThatReportPrintsAgain() throws IOException {
    Path results = directory.resolve("results");

    CliRun run =
        CliRun.run(
                "disturb",
                "failures",
                "--event",
                "kill-leader@2s",
                "-p",
                "rate=50",
                "-p",
                "generator-warmup=0s",
                "--work-dir",
                directory.resolve("work").toString(),
                "--out",
                results.toString())
            .measures(results);

    Path saved = results.resolve("latest");
    DisturbResult disturbance = ResultStore.load(saved).disturbed().orElseThrow();
    assertThat(disturbance.steps())
        .singleElement()
        .satisfies(step -> assertThat(step.failed()).isEmpty());
    WriteAudit audit = disturbance.audited().orElseThrow();
    assertThat(audit.acknowledged()).isPositive();
    assertThat(audit.asked()).hasSize(2);
    assertThat(run.out()).contains("No acknowledged write was lost", "the leader, was killed");
    assertThat(CliRun.run("report", saved.toString()).endsWith(ExitCode.OK).out())
        .startsWith(run.out());
  }
}
