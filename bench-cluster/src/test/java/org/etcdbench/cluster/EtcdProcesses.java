package org.etcdbench.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Finds and signals member processes by their command lines. */
public final class EtcdProcesses {
  private static final long LIMIT_SECONDS = 30;

  private EtcdProcesses() {}

  /** Returns the named member's process, which must be unique under this work root. */
  public static ProcessHandle member(Path workRoot, String name) {
    List<ProcessHandle> found =
        etcds(workRoot).stream().filter(p -> commandLine(p).contains("--name=" + name)).toList();
    if (found.size() != 1) {
      throw new AssertionError(found.size() + " processes of " + name + " under " + workRoot);
    }
    return found.get(0);
  }

  /** Returns all etcd processes under this work root. */
  public static List<ProcessHandle> etcds(Path workRoot) {
    // exclude guard shells, whose command lines also contain the member's arguments
    return all(workRoot).stream().filter(p -> !commandLine(p).contains(" -c ")).toList();
  }

  /** Returns all processes with a data directory under this work root, including guard shells. */
  public static List<ProcessHandle> all(Path workRoot) {
    return ProcessHandle.allProcesses()
        .filter(p -> p.pid() != ProcessHandle.current().pid())
        .filter(p -> commandLine(p).contains("--data-dir=" + workRoot + "/"))
        .toList();
  }

  private static String commandLine(ProcessHandle process) {
    return process.info().commandLine().orElse("");
  }

  /** Suspends all threads of a process until {@link #resume}. */
  public static void pause(ProcessHandle process) {
    signal("STOP", process);
    // signal delivery is asynchronous, so a busy thread may still respond
    Path threads = Path.of("/proc", Long.toString(process.pid()), "task");
    while (Files.isDirectory(threads) && !allStopped(threads)) {
      Thread.onSpinWait();
    }
  }

  private static boolean allStopped(Path threads) {
    try (Stream<Path> each = Files.list(threads)) {
      for (Path thread : each.toList()) {
        String stat = Files.readString(thread.resolve("stat"));
        // the state field follows the parenthesized name
        if (stat.charAt(stat.lastIndexOf(')') + 2) != 'T') {
          return false;
        }
      }
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Resumes a paused process. */
  public static void resume(ProcessHandle process) {
    signal("CONT", process);
  }

  private static void signal(String name, ProcessHandle process) {
    try {
      Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start();
      if (kill.onExit().join().exitValue() != 0) {
        throw new AssertionError("SIG" + name + " could not be sent to " + process.pid());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills processes and waits until they are gone. */
  public static void kill(List<ProcessHandle> processes)
      throws InterruptedException, ExecutionException, TimeoutException {
    processes.forEach(ProcessHandle::destroyForcibly);
    awaitEnd(processes);
  }

  /** Waits, with a timeout, for all of the processes to exit. */
  public static void awaitEnd(List<ProcessHandle> processes)
      throws InterruptedException, ExecutionException, TimeoutException {
    CompletableFuture<?>[] ends =
        processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(ends).get(LIMIT_SECONDS, TimeUnit.SECONDS);
  }
}
