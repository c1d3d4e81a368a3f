package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.result.store.ResultStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code capacity} on a managed member. */
class CapacityIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  @Test
  void confirmsALowRateAndSavesAResultThatReportPrintsAgain() throws IOException {
    Path results = directory.resolve("results");
    Path junit = directory.resolve("capacity.xml");
    Path profile =
        Files.writeString(
            directory.resolve("put.yaml"),
            "{ members: 1, generator-warmup: 0s, scenarios: [{ operation: put, load: 2/2 }] }");

    // send too few requests for the start-delay check, which a busy machine would fail
    CliRun run =
        CliRun.run(
                "capacity",
                profile.toString(),
                "--quick",
                "--at-least",
                "4",
                "--slo",
                "put.p50<5s",
                "--junit",
                junit.toString(),
                "--work-dir",
                directory.resolve("work").toString(),
                "--out",
                results.toString())
            .endsWith(ExitCode.OK);

    Path saved = results.resolve("latest");
    assertThat(ResultStore.load(saved).searches())
        .extracting(CapacityResult::askedVerdict)
        .containsExactly(TrialVerdict.HOLDS);
    assertThat(ResultStore.load(saved).searches().get(0).trials())
        .extracting(CapacityTrial::reason)
        .containsOnly(TrialReason.ASKED);
    assertThat(run.out()).contains("1 member sustained 4 writes/s");
    assertThat(junit).content().contains("<testcase").doesNotContain("<failure");
    assertThat(CliRun.run("report", saved.toString()).endsWith(ExitCode.OK).out())
        .startsWith(run.out().substring(0, run.out().indexOf("Report: ")));
  }
}
