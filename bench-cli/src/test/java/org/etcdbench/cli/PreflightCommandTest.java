package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code preflight} without a running cluster. */
class PreflightCommandTest {
  /** A closed port. */
  private static final String UNREACHABLE = "http://127.0.0.1:1";

  @TempDir private Path directory;

  private CliRun preflight(String... args) {
    String[] all = new String[args.length + 1];
    all[0] = "preflight";
    System.arraycopy(args, 0, all, 1, args.length);
    Map<String, String> environment =
        Map.of("ETCD_BENCH_CACHE", directory.resolve("cache").toString());
    return CliRun.runWith(environment, all);
  }

  private static void refuses(CliRun run, String... words) {
    run.endsWith(ExitCode.USAGE);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains(words);
  }

  @Test
  void refusesWhatItCannotCheck() {
    refuses(preflight("-w", "xml"), "-w must be one of table, json, simple, got: 'xml'");
    refuses(preflight("--watch", "soon"), "--watch: a duration must be", "'soon'");
    refuses(preflight("--watch", "2h"), "--watch must be <= 1h, got: 2h");
    refuses(preflight("--conns", "0"), "--conns must be >= 1 and <= 100000, got: 0");
    refuses(preflight("--endpoints", "ftp://x"), "--endpoints must be URLs", "'ftp://x'");
    refuses(
        preflight("--endpoints", UNREACHABLE, "--name", "mine"),
        "--endpoints and --name are mutually exclusive");
    refuses(preflight("--name", "mine"), "--name: no cluster named mine was started");
    refuses(preflight("--cluster-members"), "--cluster-members requires a cluster");
    refuses(preflight("--remove-leftovers"), "--remove-leftovers requires a cluster");
    refuses(preflight("--insecure-skip-tls-verify"), "requires a cluster; specify --endpoints");
  }

  @Test
  void checksTheGeneratorAloneWhereNoMembersAreNamed() {
    CliRun run = preflight("--conns", "7").endsWith(ExitCode.OK);

    assertThat(run.err()).contains("only the load generator is checked\n");
    assertThat(run.out())
        .containsPattern("no\\s+cluster\\s+was\\s+checked")
        .doesNotContain("fsync");
    assertThat(preflight("--conns", "7", "--full").endsWith(ExitCode.OK).out())
        .contains("generator-cpu (generator)")
        .containsPattern("(?s)open-files .*room\\s+for\\s+7\\s+connections");
  }

  @Test
  void measuresTheDirectoryThatItIsTold() {
    CliRun missing = preflight("--dir", directory.resolve("none").toString());

    assertThat(missing.endsWith(ExitCode.FAILED).out())
        .containsPattern("\nFAIL +fsync")
        .startsWith("NOT READY ");
  }

  @Test
  @QuickSystemTest
  void failsWhereAMemberDoesNotAnswerAndMeasuresNoDiskInItsPlace() {
    CliRun run = preflight("--endpoints", UNREACHABLE, "-w", "json").endsWith(ExitCode.FAILED);

    assertThat(run.out())
        .startsWith("{\n  \"fit\": false,\n")
        .contains("\"of\": \"127.0.0.1:1\"", "Connection refused")
        .contains("not measured: use --dir to specify a directory on etcd's disk");
    assertThat(run.err()).startsWith("# ").doesNotContain("only the load generator");
  }

  @Test
  void refusesAMetricsUrlWithoutASchemeAsRunDoes() {
    for (String command : List.of("preflight", "run quick")) {
      CliRun run =
          CliRun.runBare(
              (command + " --endpoints http://127.0.0.1:1 --metrics-urls 127.0.0.1:2").split(" "));

      assertThat(run.endsWith(ExitCode.USAGE).err())
          .startsWith("--metrics-urls: ")
          .contains("http://127.0.0.1:2");
    }
  }
}
