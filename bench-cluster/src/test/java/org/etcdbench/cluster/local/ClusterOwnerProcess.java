package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.testing.ChildOutput;
import org.etcdbench.testing.JavaProcess;

/** A separate JVM that owns a cluster. */
final class ClusterOwnerProcess implements AutoCloseable {
  private final Process process;

  private ClusterOwnerProcess(Process process) {
    this.process = process;
  }

  static ClusterOwnerProcess start(
      Path workRoot, DeathGuard guard, int members, Map<String, String> environment)
      throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            JavaProcess.command(
                ClusterOwnerMain.class,
                EtcdForTests.any().path().toString(),
                workRoot.toString(),
                guard.name(),
                Integer.toString(members)));
    builder.environment().putAll(environment);
    return new ClusterOwnerProcess(ChildOutput.start(builder));
  }

  /** Waits until the cluster serves; fails if the process ends before. */
  ClusterOwnerProcess awaitReady() throws IOException {
    BufferedReader output = process.inputReader();
    assertThat(output.readLine()).isEqualTo(ClusterOwnerMain.READY);
    return this;
  }

  Stream<ProcessHandle> descendants() {
    return process.descendants();
  }

  /** Kills the JVM without giving it a chance to clean up. */
  void kill() throws InterruptedException {
    process.destroyForcibly();
    assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
  }

  /** Lets the process end by itself, and returns its exit code. */
  int end() throws IOException, InterruptedException {
    process.outputWriter().close();
    assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
    return process.exitValue();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
