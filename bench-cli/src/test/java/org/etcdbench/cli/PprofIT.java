package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PprofIT {

  @TempDir private Path folder;

  @Test
  @QuickSystemTest
  void theLibrarySavesProfilesFromAnExtraRunThatIsNotInTheResult() throws Exception {
    EtcdForTests.any();
    Result result =
        EtcdBench.local(1)
            .measure("put")
            .set("generator-warmup", "0s")
            .set("warmup.iterations", 0)
            .set("measurement.iterations", 1)
            .set("measurement.requests", 200)
            .runs(1)
            .saveTo(folder)
            .pprof()
            .run();

    assertThat(result.details().scenarios().get(0).runs()).hasSize(1);
    String test = result.details().scenarios().get(0).scenario().id();
    Path profiles = result.directory().orElseThrow().resolve("pprof").resolve(test);
    assertThat(List.of("m1-1.cpu.pprof", "m1.heap.pprof"))
        .allSatisfy(name -> assertThat(profiles.resolve(name)).isNotEmptyFile());
  }

  @Test
  @SystemTest
  void aComparisonPrintsCommandsForTheProfilesOfBothSides() throws Exception {
    Path etcd = EtcdForTests.any().path();
    Path results = folder.resolve("results");
    Path profile = folder.resolve("puts.yaml");
    Files.writeString(
        profile,
        """
        members: 1
        runs: 1
        generator-warmup: 0s
        warmup: { iterations: 0 }
        measurement: { iterations: 1, requests: 500 }
        scenarios:
          - operation: put
            load: "10/50"
        """);

    CliRun run =
        CliRun.run(
            "run",
            profile.toString(),
            "--pprof",
            "--etcd",
            etcd.toString(),
            "--against",
            "etcd.env.GOGC=50",
            "--out",
            results.toString());

    assertThat(run.out())
        .as(run.err())
        .containsPattern("go tool pprof .* -diff_base .*-a/pprof/all.cpu.pprof .*-b/pprof/")
        .containsPattern("go tool pprof .* -diff_base .*-a/pprof/all.heap.pprof .*-b/pprof/");
    try (Stream<Path> files = Files.walk(results)) {
      assertThat(files.filter(file -> file.endsWith("m1.heap.pprof"))).hasSize(2);
    }
  }
}
