package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.contract.JsonContract;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a cluster's life cycle from {@code cluster up} to {@code cluster down}. */
class ClusterIT {

  @TempDir private Path directory;

  private Map<String, String> environment() {
    return Map.of("ETCD_BENCH_CACHE", directory.resolve("cache").toString());
  }

  private Path work() {
    return directory.resolve("cache").resolve("work");
  }

  private Child up(String... more) throws Exception {
    return up(EtcdForTests.any().path(), more);
  }

  private Child up(Path etcd, String... more) throws Exception {
    List<String> args = new ArrayList<>(List.of("cluster", "up", "--etcd", etcd.toString()));
    args.addAll(List.of(more));
    return Child.start(directory, environment(), args.toArray(String[]::new));
  }

  private CliRun cluster(String... args) {
    List<String> all = new ArrayList<>(List.of("cluster"));
    all.addAll(List.of(args));
    return CliRun.runWith(environment(), all.toArray(String[]::new));
  }

  @AfterEach
  void endWhatIsLeft() {
    cluster("down");
  }

  @Test
  void keepsAClusterUntilItIsToldToEnd() throws Exception {
    String out;
    try (Child up = up()) {
      assertThat(up.exitWithin(Await.LIMIT)).as(up.err()).isEqualTo(ExitCode.OK);
      out = up.out();
    }
    assertThat(Child.processesOf(work())).hasSize(3);
    assertThat(out)
        .startsWith("default: 3 members of etcd " + EtcdForTests.any().version() + ", healthy\n")
        .contains("| started |", "etcd-bench cluster status\n", "etcd-bench cluster down\n");
    usesWhatItWasTold(out);
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      requiresAChoiceIfEtcdctlNamesOtherMembers(out, "http://127.0.0.1:" + other.getLocalPort());
    }
    refusesASecondOne();

    assertThat(cluster("down").endsWith(ExitCode.OK).out())
        .isEqualTo("Stopped cluster \"default\" and deleted its data.\n");

    assertThat(Child.processesOf(work())).isEmpty();
    assertThat(Repo.names(work())).isEmpty();
    assertThat(cluster("down").endsWith(ExitCode.OK).out()).contains("nothing to stop");
  }

  private void usesWhatItWasTold(String out) throws Exception {
    Matcher endpoints = Pattern.compile("run quick --endpoints (\\S+)").matcher(out);
    assertThat(endpoints.find()).isTrue();
    String first = endpoints.group(1).substring(0, endpoints.group(1).indexOf(','));
    // these two steps settle the raft index and database size, so tables can be compared
    try (RawEtcd raw = new RawEtcd(Endpoint.of(URI.create(first)))) {
      raw.awaitClusterVersion();
    }
    CliRun defrag = cluster("defrag", "--json").endsWith(ExitCode.OK);
    assertThat(defrag.out()).contains("\"complete\": true");
    assertThat(defrag.err()).contains(" (leader)\n").endsWith(" is done\n");

    String named = cluster("status", "--endpoints", endpoints.group(1)).endsWith(ExitCode.OK).out();
    CliRun status = cluster("status").endsWith(ExitCode.OK);
    assertThat(status.out()).isEqualTo(named).hasLineCount(7);
    assertThat(status.err()).isEmpty();
    assertThat(cluster("status", "--name", "default").endsWith(ExitCode.OK).out()).isEqualTo(named);

    assertThat(cluster("status", "--endpoints", first).endsWith(ExitCode.OK).out())
        .containsOnlyOnce("| http://")
        .contains("\nINCOMPLETE ", "2 of 3 members");
    assertThat(
            cluster("status", "--endpoints", first, "--cluster-members")
                .endsWith(ExitCode.OK)
                .out())
        .hasLineCount(7);
    assertThat(cluster("health").endsWith(ExitCode.OK).out()).hasLineCount(7);
    assertThat(cluster("hashkv").endsWith(ExitCode.OK).out()).contains("\nequal: all voting");
    assertThat(cluster("alarms").endsWith(ExitCode.OK).out()).isEqualTo("no active alarms\n");
    keepsTheFieldsOfItsJson(defrag);
    namesAndDisarmsACorruptAlarm(first);
  }

  private void requiresAChoiceIfEtcdctlNamesOtherMembers(String out, String other) {
    Matcher own = Pattern.compile("run quick --endpoints (\\S+)").matcher(out);
    assertThat(own.find()).isTrue();
    for (String command : List.of("cluster health", "cluster defrag", "capture", "preflight")) {
      assertThat(withEtcdctl(other, command).endsWith(ExitCode.USAGE).err())
          .contains("--name default", "--endpoints");
    }
    withEtcdctl(own.group(1) + "," + other, "cluster members").endsWith(ExitCode.USAGE);
    withEtcdctl(other, "cluster members --name default").endsWith(ExitCode.OK);
    for (String same : List.of(own.group(1), own.group(1).replace("http://", ""))) {
      assertThat(withEtcdctl(same, "cluster members").endsWith(ExitCode.OK).err()).isEmpty();
    }
  }

  private CliRun withEtcdctl(String endpoints, String command) {
    Map<String, String> variables = new HashMap<>(environment());
    variables.put("ETCDCTL_ENDPOINTS", endpoints);
    return CliRun.runWith(variables, command.split(" "));
  }

  /** The commands add fields to the tables, which the golden files of bench-report do not show. */
  private void keepsTheFieldsOfItsJson(CliRun defrag) throws Exception {
    String section = "cluster and preflight as JSON";
    new JsonContract("cluster-defrag", section).requireMetBy(defrag.out());
    for (String command : List.of("status", "health", "hashkv")) {
      new JsonContract("cluster-" + command, section)
          .requireMetBy(cluster(command, "--json").endsWith(ExitCode.OK).out());
    }
  }

  private void namesAndDisarmsACorruptAlarm(String url) {
    try (RawEtcd raw = new RawEtcd(Endpoint.of(URI.create(url)))) {
      raw.raiseCorrupt();
    }
    assertThat(cluster("alarms").endsWith(ExitCode.FAILED).out()).contains("CORRUPT");
    assertThat(cluster("alarms", "--disarm").endsWith(ExitCode.OK).out()).contains("CORRUPT");
    cluster("alarms").endsWith(ExitCode.OK);
  }

  private void refusesASecondOne() throws Exception {
    String etcd = EtcdForTests.any().path().toString();
    CliRun second = cluster("up", "--etcd", etcd).endsWith(ExitCode.FAILED);
    assertThat(second.out()).isEmpty();
    assertThat(second.err())
        .contains("a cluster named default already exists", "etcd-bench cluster down'");
    assertThat(Child.processesOf(work())).hasSize(3);

    CliRun other =
        cluster("up", "--etcd", etcd, "--members", "1", "--name", "other", "-w", "simple");
    assertThat(other.endsWith(ExitCode.OK).out()).hasLineCount(1).contains(", started, m1, ");
    assertThat(cluster("status", "--name", "other").endsWith(ExitCode.OK).out()).hasLineCount(5);
    assertThat(cluster("down", "--name", "other").endsWith(ExitCode.OK).out())
        .contains("Stopped cluster \"other\"");
  }

  @Test
  @SystemTest
  void startsAClusterWithTlsAndUsersThatItsCommandsMayEnter() throws Exception {
    String out;
    try (Child up = up("--tls", "--auth", "--etcd-arg=--bcrypt-cost=4")) {
      assertThat(up.exitWithin(Await.LIMIT)).as(up.err()).isEqualTo(ExitCode.OK);
      out = up.out();
    }
    Matcher told = Pattern.compile("run quick (--endpoints https\\S+ .*)").matcher(out);
    assertThat(told.find()).isTrue();
    List<String> args = new ArrayList<>(List.of("status"));
    args.addAll(List.of(told.group(1).split(" ", -1)));
    assertThat(args).contains("--cacert", "--cert", "--key", "--user", "--password-file");

    String named = cluster(args.toArray(String[]::new)).endsWith(ExitCode.OK).out();

    // each authentication advances the raft index, so the tables are not identical
    assertThat(named).hasLineCount(7).contains("| https://127.0.0.1:");
    assertThat(cluster("status").endsWith(ExitCode.OK).out())
        .hasLineCount(7)
        .contains("| https://127.0.0.1:");
    cluster("health").endsWith(ExitCode.OK);
    cluster("hashkv").endsWith(ExitCode.OK);
    cluster("defrag").endsWith(ExitCode.OK);
    cluster("status", "--endpoints", args.get(2)).endsWith(ExitCode.FAILED);
    entersInThePreflight(args);
    cluster("down").endsWith(ExitCode.OK);
    leavesNothing();
  }

  /** Runs preflight with explicit credentials, then with those saved by {@code cluster up}. */
  private void entersInThePreflight(List<String> statusArgs) {
    List<String> args = new ArrayList<>(statusArgs);
    args.set(0, "preflight");
    args.addAll(List.of("--watch", "0s", "--full", "-w", "simple"));
    requireAccess(CliRun.runWith(environment(), args.toArray(String[]::new)));
    requireAccess(
        CliRun.runWith(environment(), "preflight", "--watch", "0s", "--full", "-w", "simple"));
  }

  /** Other checks, such as that of the leader, can fail on a busy machine. */
  private static void requireAccess(CliRun preflight) {
    assertThat(preflight.out()).contains("PASS, health, m3, ", "PASS, permission, cluster, ");
    preflight.endsWith(preflight.out().contains("FAIL, ") ? ExitCode.FAILED : ExitCode.OK);
  }

  @Test
  @SystemTest
  void staysInTheForegroundUntilItIsInterrupted() throws Exception {
    try (Child up = up("--foreground", "--members", "1")) {
      Await.until("the cluster", () -> up.out().contains("Press Ctrl-C to stop it."));
      cluster("health").endsWith(ExitCode.OK);

      up.signal("INT");

      assertThat(up.exitWithin(Await.LIMIT)).as(up.err()).isEqualTo(ExitCode.OK);
      assertThat(up.err()).endsWith("# cluster default stopped\n");
    }
    leavesNothing();
  }

  private void leavesNothing() {
    assertThat(Child.processesOf(work())).isEmpty();
    assertThat(Repo.names(work())).isEmpty();
    assertThat(Repo.names(directory.resolve("cache").resolve("clusters")))
        .noneMatch(name -> name.endsWith(".json"));
  }

  @Test
  @SystemTest
  void endsInTheForegroundWhenAnotherCommandEndsItsCluster() throws Exception {
    try (Child up = up("--foreground", "--members", "1")) {
      Await.until("the cluster", () -> up.out().contains("Press Ctrl-C to stop it."));

      cluster("down").endsWith(ExitCode.OK);

      assertThat(up.exitWithin(Await.LIMIT)).as(up.err()).isEqualTo(ExitCode.OK);
    }
    leavesNothing();
  }

  @Test
  @SystemTest
  void endsItsMembersWhenItIsKilledInTheForeground() throws Exception {
    try (Child up = up("--foreground", "--members", "1")) {
      Await.until("the cluster", () -> up.out().contains("Press Ctrl-C to stop it."));

      up.signal("KILL");

      up.exitWithin(Await.LIMIT);
      Await.until("its member's end", () -> Child.processesOf(work()).isEmpty());
    }
    // only files remain, which 'cluster down' removes
    assertThat(cluster("down").endsWith(ExitCode.OK).out()).contains("Stopped cluster");
    leavesNothing();
  }

  /** A fake etcd that never becomes ready, so that a signal always arrives during startup. */
  private Path etcdThatNeverServes() throws Exception {
    Path file = directory.resolve("etcd");
    String script =
        "#!/bin/sh\n[ \"$1\" = --version ] && exec '%s' --version\nwhile sleep 1; do :; done\n";
    Files.writeString(file, script.formatted(EtcdForTests.any().path()));
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }

  @ParameterizedTest
  @ValueSource(strings = {"INT", "TERM"})
  @SystemTest
  void leavesNothingWhenItIsInterruptedWhileItStarts(String signal) throws Exception {
    try (Child up = up(etcdThatNeverServes(), "--members", "5")) {
      Await.until("a member", () -> !Child.processesOf(work()).isEmpty());

      up.signal(signal);

      assertThat(up.exitWithin(Await.LIMIT)).as(up.err()).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(up.out()).isEmpty();
    }
    leavesNothing();
  }
}
