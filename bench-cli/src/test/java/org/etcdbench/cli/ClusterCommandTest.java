package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the {@code cluster} commands without a running cluster. */
class ClusterCommandTest {
  /** A closed port. */
  private static final String UNREACHABLE = "http://127.0.0.1:1";

  @TempDir private Path cache;

  private CliRun cluster(String... args) {
    String[] all = new String[args.length + 1];
    all[0] = "cluster";
    System.arraycopy(args, 0, all, 1, args.length);
    return CliRun.runWith(Map.of("ETCD_BENCH_CACHE", cache.toString()), all);
  }

  private static void refuses(CliRun run, String... words) {
    run.endsWith(ExitCode.USAGE);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains(words);
  }

  @Test
  void namesTheCommandsWhenNoneIsGiven() {
    refuses(
        cluster(),
        "No command given.",
        "\n  up ",
        "\n  defrag ",
        "Try 'etcd-bench cluster --help'.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "health", "members", "hashkv", "alarms", "defrag"})
  void refusesWhatItCannotAsk(String command) {
    refuses(cluster(command, "-w", "xml"), "-w must be one of table, json, simple, got: 'xml'");
    refuses(
        cluster(command, "--endpoints", UNREACHABLE, "--name", "mine"),
        "--endpoints and --name are mutually exclusive");
    refuses(cluster(command, "--name", "mine"), "--name: no cluster named mine was started");
    refuses(
        cluster(command, "--name", "../mine"),
        "--name must be at most 40 characters (letters",
        "'../mine'");
    refuses(cluster(command, "--endpoints", "ftp://x"), "--endpoints must be URLs", "'ftp://x'");
    refuses(
        cluster(command, "--endpoints", UNREACHABLE, "--password-file", "x"),
        "--password-file requires user");
  }

  /** The invalid password file would stop a fallback to the default address before it connects. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cluster defrag --allow-defrag | '' | URLS",
        "cluster alarms --disarm | '' | URLS",
        "capture --time 2s | '' | URLS",
        "cluster defrag --allow-defrag | 127.0.0.1:1, 127.0.0.1:2 | 127.0.0.1:1,127.0.0.1:2",
        "cluster alarms --disarm | http://127.0.0.1:1 | http://127.0.0.1:1"
      })
  void showsTheCommandWithEndpointsInsteadOfUsingTheDefaultAddress(
      String command, String variable, String shown) {
    String typed = command + " --password-file none";
    Map<String, String> environment =
        Map.of("ETCD_BENCH_CACHE", cache.toString(), "ETCDCTL_ENDPOINTS", variable);

    refuses(
        CliRun.runWith(environment, typed.split(" ")),
        "etcd-bench " + typed + " --endpoints " + shown + "\n");
  }

  @Test
  void omitsPasswordsFromTheCommandThatItShows() {
    Map<String, String> environment =
        Map.of(
            "ETCD_BENCH_CACHE",
            cache.toString(),
            "ETCDCTL_ENDPOINTS",
            "http://root:hunter2@127.0.0.1:1");

    CliRun refused =
        CliRun.runWith(
            environment, "cluster", "defrag", "--user", "root:hunter2", "--cacert", "none");

    refuses(refused, "cluster defrag --user root --cacert none --endpoints ");
    assertThat(refused.err()).doesNotContain("hunter2");
  }

  @Test
  void refusesAClusterThatItCannotStart() {
    refuses(cluster("up", "--members", "0"), "--members must be >= 1 and <= 9, got: 0");
    refuses(cluster("up", "--members", "10"), "--members must be >= 1 and <= 9, got: 10");
    refuses(
        cluster("up", "--name", "../mine"),
        "--name must be at most 40 characters (letters",
        "'../mine'");
    refuses(cluster("up", "-w", "xml"), "-w must be one of table, json, simple, got: 'xml'");
    refuses(cluster("up", "--etcd", "/nowhere/etcd"), "/nowhere/etcd");
  }

  @Test
  void refusesToDefragmentMembersThatItDidNotStart() {
    refuses(
        cluster("defrag", "--endpoints", UNREACHABLE),
        "use --allow-defrag to defragment them anyway");
  }

  @Test
  void hasNothingToEndWhereNothingRuns() {
    CliRun run = cluster("down").endsWith(ExitCode.OK);

    assertThat(run.out()).isEqualTo("No cluster named default exists; nothing to stop.\n");
    assertThat(run.err()).isEmpty();
    refuses(
        cluster("down", "--name", "../mine"),
        "--name must be at most 40 characters (letters",
        "'../mine'");
  }

  @Test
  void showsThatAMemberDoesNotAnswerAndFails() {
    CliRun status = cluster("status", "--endpoints", UNREACHABLE).endsWith(ExitCode.FAILED);
    assertThat(status.out()).contains("| " + UNREACHABLE + " |", "Connection refused");
    assertThat(status.err()).isEmpty();

    CliRun health =
        cluster("health", "--endpoints", UNREACHABLE, "-w", "simple").endsWith(ExitCode.FAILED);
    assertThat(health.out()).startsWith(UNREACHABLE + " is unhealthy: ").hasLineCount(1);

    CliRun hashes = cluster("hashkv", "--endpoints", UNREACHABLE, "-w", "json");
    assertThat(hashes.endsWith(ExitCode.FAILED).out()).contains("\"verdict\": \"unknown\"");

    CliRun members = cluster("members", "--endpoints", UNREACHABLE).endsWith(ExitCode.FAILED);
    assertThat(members.out()).isEmpty();
    assertThat(members.err()).contains("cannot list the members through " + UNREACHABLE);
  }

  @Test
  void defragmentsNothingWhereAMemberIsDown() {
    CliRun run = cluster("defrag", "--endpoints", UNREACHABLE, "--allow-defrag");

    assertThat(run.endsWith(ExitCode.FAILED).out())
        .contains("not done", "stopped: " + UNREACHABLE + " is not healthy");
  }
}
