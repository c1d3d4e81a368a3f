package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.ResultSamples;
import org.junit.jupiter.api.Test;

class NextRunTest {

  @Test
  void leavesTheRateOfAGentleRunToTheGentleLoad() {
    assertThat(NextRun.again(existing("locks", "rate=50", "conns=3", "measurement.time=10s")))
        .isEqualTo(
            "./etcd-bench run locks --endpoints http://a:2379 -p conns=3 -p measurement.time=10s");
  }

  @Test
  void repeatsARateThatTheGentleLoadWouldNotReproduce() {
    assertThat(NextRun.again(existing("locks", "rate=50"))).endsWith(" -p rate=50");
    assertThat(NextRun.again(existing("mine", "rate=50", "conns=3", "measurement.time=10s")))
        .contains(" -p rate=50 ");
    assertThat(NextRun.again(existing("locks", "rate=60", "conns=3", "measurement.time=10s")))
        .contains(" -p rate=60 ");
  }

  @Test
  void resumesAnInterruptedResult() {
    BenchResult interrupted =
        new ResultSamples()
            .row(ResultSamples.put(3), 1, 1.6)
            .status(BenchResult.Status.INTERRUPTED)
            .build();

    assertThat(NextRun.again(interrupted))
        .isEqualTo("./etcd-bench run --resume results/20260131T120000Z-quick");
    assertThat(
            ResumeCommand.locate(NextRun.again(interrupted), Path.of("my runs", interrupted.id())))
        .isEqualTo("./etcd-bench run --resume 'my runs/20260131T120000Z-quick'");
  }

  @Test
  void namesTheEndpointsOfAResultToResume() {
    assertThat(ResumeCommand.of(existing("locks", "rate=50")))
        .endsWith("-quick --endpoints http://a:2379");
  }

  private static BenchResult existing(String profile, String... overrides) {
    BenchResult sample = ResultSamples.twoSizes();
    Environment local = sample.environment();
    return new BenchResult(
        sample.schemaVersion(),
        sample.id(),
        sample.status(),
        sample.startedAt(),
        sample.endedAt(),
        new ProfileSource(profile, "", List.of(overrides)),
        new Environment(
            local.toolVersion(),
            local.driver(),
            local.driverDetail(),
            "existing members at http://a:2379",
            local.etcdVersion(),
            "",
            local.osName(),
            local.osVersion(),
            local.arch(),
            local.cpuModel(),
            local.cpus(),
            local.memoryBytes(),
            local.jvm(),
            local.jvmArgs(),
            local.dataFileSystem()),
        sample.scenarios());
  }
}
