package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.time.Time;

/**
 * Holds the disk syncs of a running process, by attaching strace to it. The kernel releases them
 * when strace ends, which it does at the latest when this process does.
 */
final class DiskStall {
  /**
   * Lets a command be traced by its own user. Yama's {@code ptrace_scope=1}, the default of Ubuntu,
   * requires that consent. {@code strace -D} gives it with {@code PR_SET_PTRACER}, and {@code -b
   * execve} detaches before the command starts, which therefore runs at full speed.
   */
  static final ProcessLifetime TRACEABLE =
      command ->
          Stream.concat(
                  Stream.of(
                      "strace",
                      "-D",
                      "-qq",
                      "-o",
                      "/dev/null",
                      "-e",
                      "trace=none",
                      "-b",
                      "execve",
                      "env"),
                  command.stream())
              .toList();

  private static final String SYNCS = "fsync,fdatasync";

  /** A member under a write load syncs within milliseconds. */
  private static final Duration FIRST_CALL = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(2);

  private final Time time;
  private final DeathGuard guard;

  DiskStall(Time time, DeathGuard guard) {
    this.time = time;
    this.guard = guard;
  }

  /**
   * Holds the syncs of a process for this long, counted from the next one, at which it calls {@code
   * began}.
   */
  void hold(long pid, Duration length, Runnable began) throws IOException, InterruptedException {
    hold(pid, SYNCS, length, began);
  }

  private void hold(long pid, String calls, Duration length, Runnable began)
      throws IOException, InterruptedException {
    long delayUs = TimeUnit.MICROSECONDS.convert(length.plus(FIRST_CALL));
    Process tracer =
        start(
            List.of(
                "strace",
                "-f",
                "-qq",
                "-o",
                "/dev/stdout",
                "-e",
                "signal=none",
                "-e",
                "trace=" + calls,
                "-e",
                "inject=" + calls + ":delay_enter=" + delayUs,
                "-p",
                Long.toString(pid)));
    try {
      // strace prints a call when it begins to hold it
      awaitOutput(tracer);
      began.run();
      time.sleep(length);
      requireAlive(tracer);
    } finally {
      end(tracer);
    }
  }

  /** Fails unless a process that is started like a member can be stalled. */
  void require(Map<String, String> environment) throws ClusterException, InterruptedException {
    SlowSyncs.requireInstalled("a stall", environment);
    try {
      Process probe =
          start(TRACEABLE.wrap(List.of("sh", "-c", "echo $$; while :; do : </dev/null; done")));
      try {
        awaitOutput(probe);
        hold(
            Long.parseLong(probe.inputReader(StandardCharsets.UTF_8).readLine()),
            "close",
            Duration.ZERO,
            () -> {});
      } finally {
        end(probe);
      }
    } catch (IOException e) {
      throw new ClusterException(
          "a stall requires strace 5.3 or later, and permission to use ptrace ("
              + e.getMessage()
              + "); check that kernel.yama.ptrace_scope is 0 or 1, or give the container SYS_PTRACE",
          e);
    }
  }

  private Process start(List<String> command) throws IOException {
    return Spawner.start(new ProcessBuilder(guard.wrap(command)));
  }

  private void awaitOutput(Process process) throws IOException, InterruptedException {
    long deadlineNs = time.nanoTime() + FIRST_CALL.toNanos();
    while (process.getInputStream().available() == 0) {
      requireAlive(process);
      if (time.nanoTime() - deadlineNs > 0) {
        throw new IOException("the process did not sync within " + FIRST_CALL.toSeconds() + " s");
      }
      time.sleep(POLL);
    }
  }

  private static void requireAlive(Process process) throws IOException {
    if (!process.isAlive()) {
      throw new IOException(
          process
              .errorReader(StandardCharsets.UTF_8)
              .lines()
              .reduce((earlier, later) -> later)
              .orElse("strace or the process ended early"));
    }
  }

  /** Waits even after an interrupt, because a process can have only one tracer at a time. */
  private static void end(Process process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
