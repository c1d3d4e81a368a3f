package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests endpoint selection and proxy detection. */
class EndpointsIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path directory;

  private static LocalMember member;

  @BeforeAll
  static void startTheMember() throws Exception {
    member = LocalMember.start(directory.resolve("work"));
  }

  @AfterAll
  static void stopTheMember() throws Exception {
    member.close();
  }

  private static CliRun run(Map<String, String> variables, String... args) {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("ETCD_BENCH_CACHE", directory.resolve("cache").toString());
    return CliRun.runWith(environment, args);
  }

  @Test
  void readsTheClusterOfEtcdctlAndIgnoresAUserThatItDoesNotNeed() {
    Map<String, String> variables =
        Map.of("ETCDCTL_ENDPOINTS", member.url(), "ETCDCTL_USER", "root:hunter2");

    CliRun status = run(variables, "preflight", "--watch", "0s", "-w", "simple");

    assertThat(status.out()).contains("PASS, health, m1");
    assertThat(status.err().lines())
        .startsWith(
            "# Using ETCDCTL_ENDPOINTS=" + member.url(),
            "# ETCDCTL_USER is ignored: authentication is not enabled on the cluster");
  }

  @Test
  void neverLoadsOrChangesAClusterThatOnlyTheEnvironmentNames() {
    Map<String, String> variables = Map.of("ETCDCTL_ENDPOINTS", member.url());

    assertThat(run(variables, "run", "quick", "--dry-run").endsWith(ExitCode.OK).err())
        .containsOnlyOnce("ETCDCTL_ENDPOINTS is ignored")
        .doesNotContain(member.url());
    for (String option : List.of("--remove-leftovers", "--for-join")) {
      assertThat(run(variables, "preflight", option).endsWith(ExitCode.USAGE).err())
          .contains("add --endpoints \"$ETCDCTL_ENDPOINTS\"", option + " requires a cluster");
    }
  }

  @Test
  void namesTheVariableOfAFileThatIsMissing() {
    String url = member.url().replace("http://", "https://");

    CliRun status =
        run(Map.of("ETCDCTL_CACERT", "none.crt"), "cluster", "status", "--endpoints", url);

    assertThat(status.endsWith(ExitCode.USAGE).err())
        .isEqualTo("ETCDCTL_CACERT none.crt: no such file\n");
  }

  @Test
  void recognizesAGrpcProxyAtAnyPositionAmongTheEndpoints() throws Exception {
    String address = "127.0.0.1:" + FreePorts.next();
    String url = "http://" + address;
    Process proxy =
        new ProcessBuilder(
                EtcdForTests.any().path().toString(),
                "grpc-proxy",
                "start",
                "--endpoints=" + member.url(),
                "--listen-addr=" + address,
                "--advertise-client-url=" + address,
                "--data-dir=" + directory.resolve("proxy"))
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("proxy.log").toFile())
            .start();
    try {
      Await.until(
          "the proxy responds",
          () -> run(Map.of(), "cluster", "status", "--endpoints", url).code() == ExitCode.OK);

      for (String command :
          List.of("run quick --dry-run", "capture", "cluster status --cluster-members")) {
        CliRun refused = run(Map.of(), (command + " --endpoints " + url).split(" "));
        assertThat(refused.endsWith(ExitCode.FAILED).err())
            .contains(url + " is an etcd grpc-proxy");
      }
      assertThat(
              run(Map.of(), "run", "quick", "--dry-run", "--endpoints", member.url() + "," + url)
                  .err())
          .startsWith(url + " is an etcd grpc-proxy");
    } finally {
      proxy.destroyForcibly().waitFor();
    }
  }
}
