package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.result.store.ResultStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code disturb} on managed members. */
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

  private CliRun dryRun(String options) {
    return CliRun.run(("disturb failures --dry-run --out " + directory + " " + options).split(" "));
  }

  @Test
  void aDryRunPrintsTheEventsTheLoadAndTheDurationAndStartsNothing() {
    CliRun run =
        dryRun("--event kill-leader@30s --event restart@+15s --runs 3 --against rate=100")
            .endsWith(ExitCode.OK);

    assertThat(run.out())
        .contains(
            "2 events x 3 runs x 2 configurations on 3 members, about 00:08:00",
            "Load of b:",
            "for the audit",
            "0:30  kill-leader@30s",
            "0:45  restart@+15s",
            "1:05  the load ends");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void comparedConfigurationsMustHaveTheSameEvents() {
    assertThat(dryRun("--against events=compact@5s").endsWith(ExitCode.USAGE).err())
        .contains("must have the same events");
  }
}
