package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the load generator's memory in a child process, on an existing cluster. */
@SystemTest
class OutOfMemoryIT {
  private static final String SHORT =
      """
      runs: 1
      generator-warmup: 0s
      warmup: { iterations: 0 }
      key-space: 20
      scenarios:
      """;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path members;

  private static LocalMember member;

  @TempDir private Path directory;

  @BeforeAll
  static void startTheMember() throws Exception {
    member = LocalMember.start(members.resolve("work"));
    member.put("theirs");
  }

  @AfterAll
  static void stopTheMember() throws Exception {
    member.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-Xmx64m | operation: put, load: 50/100000",
        "-XX:MaxDirectMemorySize=16m | operation: list, driver: jetcd, limit: 20, load: 4/8, value-size: 1MiB"
      })
  void keepsTheFirstRunAndCleansUpWhenMemoryRunsOut(String option, String test) throws Exception {
    String tests =
        "  - { operation: range, measurement: { iterations: 1, requests: 50 } }\n"
            + "  - { measurement: { time: 1m }, %s }\n".formatted(test);

    try (Child child = start(option, tests)) {
      assertThat(child.exitWithin(Await.LIMIT)).as(child.err()).isEqualTo(ExitCode.FAILED);

      assertThat(child.err()).containsOnlyOnce("=-Xmx").doesNotContain("\tat ");
    }
    BenchResult kept = result();
    assertThat(kept.status()).isEqualTo(BenchResult.Status.FAILED);
    assertThat(kept.scenarios().get(0).ok().count()).isEqualTo(50);
    assertThat(member.keys()).containsExactly("theirs");
  }

  @Test
  void finishesAMixOfAHundredCallsOnManyCpus() throws Exception {
    StringBuilder tests =
        new StringBuilder(
            "  - load: 32/32\n    measurement: { iterations: 1, time: 20s }\n    mix:\n");
    for (int keys = 0; keys < 100; keys++) {
      tests.append("      - { operation: range, keys: k%d, share: 1 }\n".formatted(keys));
    }

    try (Child child = start("-XX:ActiveProcessorCount=64", tests.toString())) {
      assertThat(child.exitWithin(Await.LIMIT)).as(child.err()).isIn(ExitCode.OK, ExitCode.INVALID);
    }

    assertThat(result().status()).isEqualTo(BenchResult.Status.COMPLETE);
    assertThat(result().scenarios()).hasSize(101);
  }

  private Child start(String option, String tests) throws Exception {
    Path profile = Files.writeString(directory.resolve("p.yaml"), SHORT + tests);
    // Java reads this variable after the command line, which has a heap size of its own.
    return Child.start(
        directory,
        Map.of("_JAVA_OPTIONS", option),
        "run",
        profile.toString(),
        "--endpoints=" + member.url(),
        "--stop-if=p99>1m",
        "--yes",
        "--out=" + directory.resolve("results"));
  }

  private BenchResult result() throws Exception {
    return ResultStore.load(directory.resolve("results/latest"));
  }
}
