package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Stalls a shell that syncs a file after it has read a line, and then prints that line. */
@SystemTest
class DiskStallIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource(DeathGuard.class)
  void aSyncIsHeldUntilTheStallIsInterrupted(DeathGuard guard) throws Exception {
    Components.program("strace");
    DiskStall stall = new DiskStall(Time.SYSTEM, guard);
    stall.require(System.getenv());
    Process shell =
        new ProcessBuilder(
                DiskStall.TRACEABLE.wrap(
                    List.of("sh", "-c", "echo ready; read line; sync -d .; echo $line")))
            .directory(directory.toFile())
            .start();
    FutureTask<Boolean> held =
        new FutureTask<>(
            () -> {
              stall.hold(shell.pid(), Duration.ofMinutes(10), () -> {});
              return true;
            });
    Thread holder = new Thread(held);
    try {
      assertThat(shell.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
      holder.start();
      Await.until("the tracer", () -> !status(shell.pid()).contains("TracerPid:\t0\n"));
      shell.outputWriter(StandardCharsets.UTF_8).append("synced\n").flush();
      Await.until("the sync", () -> shell.children().findAny().isPresent());
      assertThat(shell.waitFor(1, TimeUnit.SECONDS)).isFalse();

      holder.interrupt();

      assertThatThrownBy(held::get).hasCauseInstanceOf(InterruptedException.class);
      assertThat(shell.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("synced");
    } finally {
      holder.interrupt();
      shell.destroyForcibly();
    }
  }

  private static String status(long pid) throws IOException {
    return Files.readString(Path.of("/proc", Long.toString(pid), "status"));
  }

  @Test
  void aProcessThatIsGoneFailsTheStall() throws Exception {
    Components.program("strace");
    DiskStall stall = new DiskStall(Time.SYSTEM, DeathGuard.best());

    assertThatThrownBy(() -> stall.hold(Integer.MAX_VALUE, Duration.ofMinutes(10), () -> {}))
        .isInstanceOf(IOException.class);
  }
}
