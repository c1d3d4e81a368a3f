package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.etcdbench.cli.ProgramCopy.Started;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the program under a low limit on open files. */
@QuickSystemTest
@EnabledOnOs(OS.LINUX)
class OpenFilesIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path directory;

  private static LocalMember member;
  private static ProgramCopy program;

  @BeforeAll
  static void startTheMember() throws Exception {
    member = LocalMember.start(directory.resolve("work"));
    program = new ProgramCopy(directory, "home");
  }

  @AfterAll
  static void stopTheMember() throws Exception {
    member.close();
  }

  /** The last line of the output is the exit code. */
  private static Started under(int limit, String args) throws Exception {
    return program.start(
        Map.of(
            "ETCD_BENCH_ARCHIVE", "off",
            "ETCD_BENCH_CACHE", directory.resolve("cache").toString(),
            "ETCD_BENCH_JAVA_OPTS", "-XX:ActiveProcessorCount=32"),
        "sh",
        "-c",
        "cd \"$1\"; ulimit -n " + limit + "; \"$0\" " + args + " --endpoints \"$2\"; echo $?",
        program.launcher(),
        directory.toString(),
        member.url());
  }

  @Test
  void runsTheConnectionsThatPreflightPasses() throws Exception {
    assertThat(under(1024, "preflight --conns 500 --watch 0s -w simple").out())
        .contains("PASS, open-files");

    Started run =
        under(1024, "benchmark --conns=500 --clients=500 --stop-if never put --total=1000");

    // a busy machine can make the run invalid
    assertThat(run.out().lines()).as(run.err()).last().isIn("0", "13");
  }

  @ParameterizedTest
  @CsvSource({
    "1024, benchmark --conns=1000 --clients=1000 put",
    "256, run quick -p load=100/100",
    "128, cluster status",
    "100, benchmark put"
  })
  void namesALimitThatIsTooLow(int limit, String args) throws Exception {
    Started refused = under(limit, args);

    assertThat(refused.out()).as(refused.err()).isEqualTo("2\n");
    assertThat(refused.err()).contains("ulimit -n", " " + limit);
  }
}
