package org.etcdbench.cluster.local;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;

/**
 * Slows a member's disk down with strace, which delays the return of each {@code fdatasync}. That
 * is how etcd syncs both its WAL and its database. A seccomp filter spares all other system calls.
 */
record SlowSyncs(Duration delay) implements ProcessLifetime {
  private static final long NS_PER_US = 1_000;

  /** With {@code -D}, the member stays our own child and keeps its process id. */
  @Override
  public List<String> wrap(List<String> command) {
    if (delay.isZero()) {
      return command;
    }
    List<String> wrapped =
        new ArrayList<>(
            List.of(
                "strace",
                "-D",
                "-f",
                "-qq",
                "-o",
                "/dev/null",
                "--seccomp-bpf",
                "-e",
                "trace=fdatasync",
                "-e",
                "signal=none",
                "-e",
                "inject=fdatasync:delay_exit=" + Math.max(1, delay.toNanos() / NS_PER_US)));
    wrapped.addAll(command);
    return wrapped;
  }

  /** Fails if this machine cannot delay syncs. */
  static void require(Map<String, String> environment)
      throws ClusterException, InterruptedException {
    requireInstalled("sync-delay", environment);
    try {
      Process probe =
          new ProcessBuilder(new SlowSyncs(Duration.ofMillis(1)).wrap(List.of("true")))
              .redirectErrorStream(true)
              .start();
      String output =
          new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      // without seccomp, strace only warns, and then stops the member at every system call
      if (probe.waitFor() != 0 || !output.isEmpty()) {
        throw new IOException(output.lines().findFirst().orElse("it failed"));
      }
    } catch (IOException e) {
      throw new ClusterException(
          "sync-delay requires strace 5.3 or later, and permission to use ptrace and seccomp: "
              + e.getMessage(),
          e);
    }
  }

  static void requireInstalled(String feature, Map<String, String> environment)
      throws ClusterException {
    if (Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
        .noneMatch(directory -> Files.isExecutable(Path.of(directory, "strace")))) {
      throw new ClusterException(
          feature
              + " requires the program strace, which is not on the PATH; install it, for example with apt install strace");
    }
  }
}
