package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

/** Members on hosts stop, and their data is deleted, however etcd-bench or its connection ends. */
@SystemTest
class SshCleanupIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path shared;

  private static TestHosts hosts;
  @TempDir private Path directory;

  @BeforeAll
  static void startHosts() throws Exception {
    Child.requireDefaultSignals();
    hosts = TestHosts.start(shared.resolve("hosts"), 3);
  }

  @AfterAll
  static void stopHosts() {
    if (hosts != null) {
      hosts.close();
    }
  }

  private static final Duration PROMISED = Duration.ofSeconds(60);

  /** Polls slowly, because inspecting a host starts several processes. */
  private static final Duration POLL = Duration.ofSeconds(1);

  /** The second run lasts until it is interrupted. */
  private static final String PROFILE =
      """
      generator-warmup: 0s
      warmup: { iterations: 0 }
      fresh-members: repetition
      runs: 1
      scenarios:
        - { operation: put, load: "1/1", measurement: { iterations: 1, requests: 20 } }
        - { operation: put, rate: 20, conns: 1, measurement: { iterations: 1, time: 150s } }
        - { operation: range, load: "1/1", measurement: { iterations: 1, requests: 20 } }
      """;

  /**
   * Starts a run in its own process group, like a shell, and waits until a test has been measured.
   */
  private Process startRun(String list, int members) throws Exception {
    Path profile = Files.writeString(directory.resolve("long.yaml"), PROFILE);
    Process process =
        new ProcessBuilder(
                "setsid",
                "env",
                "--default-signal=INT",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "run",
                profile.toString(),
                "--cluster",
                "ssh:" + members,
                "--hosts",
                list,
                "--ssh-config",
                hosts.sshConfig().toString(),
                "--out",
                directory.resolve("results").toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile())
            .start();
    Await.until("the first result", () -> saved().isPresent() || !process.isAlive());
    assertThat(process.isAlive()).as(output()).isTrue();
    return process;
  }

  private String output() throws IOException {
    return Files.readString(directory.resolve("output"));
  }

  private Optional<Path> saved() {
    return Files.isDirectory(directory.resolve("results"))
        ? Repo.list(directory.resolve("results")).stream()
            .filter(path -> Files.exists(path.resolve(ResultStore.RUN_JSON)))
            .findFirst()
        : Optional.empty();
  }

  private static void awaitCleanup(String host) throws InterruptedException {
    Await.until("the cleanup of " + host, () -> hosts.leftovers(host).isEmpty(), PROMISED, POLL);
  }

  @Test
  void endsInOrderAfterCtrlC() throws Exception {
    Process run = startRun("h1", 1);

    new ProcessBuilder("sh", "-c", "kill -s INT -- -" + run.pid()).start().waitFor();

    assertThat(run.waitFor()).as(output()).isEqualTo(ExitCode.INTERRUPTED);
    assertThat(hosts.leftovers("h1")).isEmpty();
    assertThat(output()).doesNotContain("was lost");
    assertThat(ResultStore.load(saved().orElseThrow()).status())
        .isEqualTo(BenchResult.Status.INTERRUPTED);
  }

  @Test
  void cleansUpAfterItIsKilled() throws Exception {
    Process run = startRun("h1", 1);
    List<ProcessHandle> sshProcesses = run.descendants().toList();
    assertThat(hosts.leftovers("h1")).hasSize(2);

    run.destroyForcibly().waitFor();

    awaitCleanup("h1");
    Await.until(
        "the end of ssh",
        () -> sshProcesses.stream().allMatch(ssh -> ssh.info().command().isEmpty()));
  }

  @Test
  void keepsWhatWasMeasuredWhenAHostIsCutOffAndThatHostCleansUp() throws Exception {
    Process run = startRun("h2,h3", 2);
    try {
      hosts.script("link", "down", "h3");

      awaitCleanup("h3");

      assertThat(run.waitFor()).as(output()).isEqualTo(ExitCode.FAILED);
    } finally {
      run.destroyForcibly();
    }
    assertThat(output()).contains("h3: the SSH connection was lost");
    assertThat(hosts.leftovers("h2")).isEmpty();
    assertThat(ResultStore.load(saved().orElseThrow()).scenarios().get(0).measuredAnything())
        .isTrue();
  }
}
