package org.etcdbench.cluster.local;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Identifies a cluster's processes by its unique data directory in their command lines. */
record Processes(Path directory) {
  private static final Logger log = LoggerFactory.getLogger(Processes.class);
  private static final long KILL_SECONDS = 10;

  /** Whether the process belongs to the cluster; false if its command line is unreadable. */
  boolean owns(ProcessHandle process) {
    String mark = "--data-dir=" + directory + "/";
    return process.info().commandLine().filter(line -> line.contains(mark)).isPresent();
  }

  /** Returns the cluster's processes, including those started by another invocation. */
  List<ProcessHandle> all() {
    long us = ProcessHandle.current().pid();
    return ProcessHandle.allProcesses()
        .filter(process -> process.pid() != us)
        .filter(this::owns)
        .toList();
  }

  /** Kills the processes and their descendants, and waits for the processes to exit. */
  static void kill(List<ProcessHandle> processes) throws InterruptedException {
    for (ProcessHandle process : processes) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    CompletableFuture<?>[] ends =
        processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new);
    try {
      CompletableFuture.allOf(ends).get(KILL_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      log.warn("a killed process did not exit within {} s", KILL_SECONDS);
    }
  }
}
