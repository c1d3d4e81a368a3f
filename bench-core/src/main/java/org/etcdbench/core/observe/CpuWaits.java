package org.etcdbench.core.observe;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Measures local members' CPU time and run queue wait between two snapshots, at no cost in between.
 * Not thread-safe.
 *
 * <p>Reads each thread's {@code schedstat}; see sched-stats in the kernel documentation.
 */
final class CpuWaits {
  private final Path processes;
  private final Map<String, Long> ids;
  private final Map<String, Map<String, SchedulerTimes>> before = new LinkedHashMap<>();

  private CpuWaits(Path processes, Map<String, Long> ids) {
    this.processes = processes;
    this.ids = ids;
  }

  /**
   * Scheduler times, summed over threads.
   *
   * @param ranNs time spent running
   * @param waitedNs time spent runnable but waiting for a CPU
   */
  record SchedulerTimes(long ranNs, long waitedNs) {
    private static final SchedulerTimes NOTHING = new SchedulerTimes(0, 0);

    private static SchedulerTimes parse(String text) {
      String[] fields = text.strip().split(" ", -1);
      return new SchedulerTimes(Long.parseLong(fields[0]), Long.parseLong(fields[1]));
    }

    private SchedulerTimes plus(SchedulerTimes other) {
      return new SchedulerTimes(ranNs + other.ranNs, waitedNs + other.waitedNs);
    }

    private SchedulerTimes minus(SchedulerTimes other) {
      return new SchedulerTimes(ranNs - other.ranNs, waitedNs - other.waitedNs);
    }
  }

  /**
   * Takes the first snapshot.
   *
   * @param processes normally {@code /proc}
   * @param ids process IDs by member name
   */
  static CpuWaits start(Path processes, Map<String, Long> ids) {
    CpuWaits waits = new CpuWaits(processes, ids);
    ids.forEach(
        (name, id) -> waits.threads(id).ifPresent(threads -> waits.before.put(name, threads)));
    return waits;
  }

  /**
   * Whether the kernel's times are known, and are those of etcd. It always has several threads,
   * whereas a wrapper script has one.
   */
  boolean covers(String member) {
    Map<String, SchedulerTimes> threads = before.getOrDefault(member, Map.of());
    return threads.values().stream().filter(times -> times.ranNs() > 0).count() > 1;
  }

  /** The member's scheduler times since the start; empty if unavailable. */
  Optional<SchedulerTimes> since(String member) {
    Map<String, SchedulerTimes> then = before.get(member);
    Long id = ids.get(member);
    if (then == null || id == null) {
      return Optional.empty();
    }
    return threads(id)
        .map(
            now ->
                now.entrySet().stream()
                    .map(
                        thread ->
                            thread
                                .getValue()
                                .minus(then.getOrDefault(thread.getKey(), SchedulerTimes.NOTHING)))
                    .reduce(SchedulerTimes.NOTHING, SchedulerTimes::plus));
  }

  /** Reads the times by thread ID, skipping threads that exit meanwhile. */
  private Optional<Map<String, SchedulerTimes>> threads(long id) {
    Map<String, SchedulerTimes> threads = new HashMap<>();
    try (DirectoryStream<Path> tasks = Files.newDirectoryStream(processes.resolve(id + "/task"))) {
      for (Path task : tasks) {
        spent(task).ifPresent(spent -> threads.put(String.valueOf(task.getFileName()), spent));
      }
    } catch (IOException | DirectoryIteratorException e) {
      return Optional.empty();
    }
    return threads.isEmpty() ? Optional.empty() : Optional.of(threads);
  }

  private static Optional<SchedulerTimes> spent(Path task) {
    try {
      return Optional.of(
          SchedulerTimes.parse(
              Files.readString(task.resolve("schedstat"), StandardCharsets.US_ASCII)));
    } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }
}
