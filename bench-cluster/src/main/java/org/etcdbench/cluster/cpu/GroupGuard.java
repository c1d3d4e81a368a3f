package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the members' cgroups when this process exits for any reason, using a shell that waits for
 * a pipe to close. If the shell is killed too, the next invocation recognizes the stale directory
 * by the process ID and start time in its name.
 */
final class GroupGuard implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(GroupGuard.class);
  private static final Pattern NAME =
      Pattern.compile("etcd-bench-(\\d{1,10})-(\\d{1,18})(?:-\\d+)?");
  private static final AtomicInteger NAMES = new AtomicInteger();
  private static final long END_SECONDS = 10;

  /**
   * The shell ignores Ctrl-C, because it must outlive this process. It retries because a cgroup
   * stays busy briefly after its last process exits.
   */
  private static final String SCRIPT =
      "trap '' INT HUP TERM; cat >/dev/null; n=0;"
          + " while [ -d \"$0\" ] && [ $n -lt 100 ]; do"
          + " for group in \"$0\"/*/; do"
          + " for process in $(cat \"$group/cgroup.procs\" 2>/dev/null); do"
          + " kill -KILL $process 2>/dev/null; done;"
          + " rmdir \"$group\" 2>/dev/null; done;"
          + " rmdir \"$0\" 2>/dev/null || sleep 0.05; n=$((n+1)); done";

  /** The last guard in a group undoes {@link CpuController#enableInHome}. */
  private static final String RESTORE =
      "; [ -d \"$1\" ] || exit; home=${1%/*};"
          + " for other in \"$home\"/etcd-bench-[0-9]*; do [ ! -d \"$other\" ] || exit; done;"
          + " printf %s -cpu >\"$home/cgroup.subtree_control\"; n=0;"
          + " while [ -d \"$1\" ] && [ $n -lt 100 ]; do"
          + " for process in $(cat \"$1/cgroup.procs\"); do"
          + " echo $process >\"$home/cgroup.procs\"; done;"
          + " rmdir \"$1\" || sleep 0.05; n=$((n+1)); done";

  private final Process shell;

  private GroupGuard(Process shell) {
    this.shell = shell;
  }

  /** Starts guarding a directory, which need not exist yet. */
  static GroupGuard start(Path directory) throws IOException {
    Path moved = directory.resolveSibling(CpuController.MOVED);
    return new GroupGuard(
        new ProcessBuilder("sh", "-c", SCRIPT + RESTORE, directory.toString(), moved.toString())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start());
  }

  /** A directory name that no other benchmark uses, in this process or another. */
  static String newName() {
    ProcessHandle self = ProcessHandle.current();
    return "etcd-bench-" + self.pid() + "-" + mark(self).orElse(0L) + "-" + NAMES.incrementAndGet();
  }

  /** Returns the start time, which distinguishes processes with a reused ID. */
  private static Optional<Long> mark(ProcessHandle process) {
    return process.info().startInstant().map(Instant::toEpochMilli);
  }

  /** Removes cgroups whose owner has exited, unless they still contain processes. */
  static void removeAbandoned(Path above) throws IOException {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(above, "etcd-bench-*")) {
      for (Path directory : found) {
        Matcher name = NAME.matcher(String.valueOf(directory.getFileName()));
        if (name.matches() && !isAlive(name.group(1), name.group(2))) {
          remove(directory);
        }
      }
    }
  }

  private static boolean isAlive(String pid, String mark) {
    return ProcessHandle.of(Long.parseLong(pid))
        .flatMap(GroupGuard::mark)
        .filter(started -> started == Long.parseLong(mark))
        .isPresent();
  }

  private static void remove(Path directory) {
    try (DirectoryStream<Path> groups =
        Files.newDirectoryStream(directory, path -> Files.isDirectory(path))) {
      for (Path group : groups) {
        Files.deleteIfExists(group);
      }
      Files.deleteIfExists(directory);
    } catch (IOException e) {
      log.debug("cannot remove {}", directory, e);
    }
  }

  /** Removes the directory now. */
  @Override
  public void close() {
    try {
      shell.getOutputStream().close();
      if (!shell.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        log.warn("control groups of members may not have been removed");
      }
    } catch (IOException e) {
      log.warn("control groups of members may not have been removed: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
