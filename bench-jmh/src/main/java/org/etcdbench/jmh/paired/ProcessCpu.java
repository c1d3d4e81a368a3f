package org.etcdbench.jmh.paired;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads user and system CPU time across all threads from {@code /proc/PID/stat} (proc(5)), so that
 * all clients and members are measured alike. The resolution is one clock tick.
 */
final class ProcessCpu {
  /** USER_HZ, which is 100 on every platform of Linux that Java runs on. */
  private static final long NS_PER_TICK = 10_000_000L;

  /** Field indexes after the command's closing parenthesis, which precedes field 3. */
  private static final int UTIME = 14 - 3;

  private static final int STIME = 15 - 3;
  private static final int CUTIME = 16 - 3;
  private static final int CSTIME = 17 - 3;

  private ProcessCpu() {}

  /** CPU time of a living process. */
  static long ofNs(long pid) throws IOException {
    return ownNs(stat(pid));
  }

  /** CPU time of all these processes. */
  static long ofNs(List<Long> pids) throws IOException {
    long sumNs = 0;
    for (long pid : pids) {
      sumNs += ofNs(pid);
    }
    return sumNs;
  }

  /**
   * Returns the CPU time of all reaped children (see wait4(2)). Its increase over one child's
   * lifetime is exactly that child's CPU time.
   */
  static long ofEndedChildrenNs() throws IOException {
    return sumNs(stat(ProcessHandle.current().pid()), CUTIME, CSTIME);
  }

  private static String stat(long pid) throws IOException {
    return Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
  }

  /** Parses the CPU time from a {@code /proc/PID/stat} line. */
  static long ownNs(String stat) {
    return sumNs(stat, UTIME, STIME);
  }

  private static long sumNs(String stat, int first, int second) {
    // the command name may contain spaces and parentheses
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fields[first]) + Long.parseLong(fields[second])) * NS_PER_TICK;
  }
}
