package org.etcdbench.cluster.cpu;

import static org.etcdbench.core.util.Units.PERCENT;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.cpu.CpuTicks.Task;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How much other processes use each CPU. This process is left out, because its compiler keeps CPUs
 * busy while it starts.
 *
 * @param pctByCpu in percent of that CPU
 */
record CoreLoad(Map<Integer, Double> pctByCpu) {
  private static final Logger log = LoggerFactory.getLogger(CoreLoad.class);

  /** The use of a core's threads together, in percent of one CPU. */
  double pct(List<Integer> core) {
    return core.stream().mapToDouble(cpu -> pctByCpu.getOrDefault(cpu, 0.0)).sum();
  }

  /** Watches the CPUs. They all count as idle if the kernel does not report their use. */
  static CoreLoad sample(Path proc, Duration length, Time time) throws InterruptedException {
    try {
      Counts before = Counts.read(proc);
      time.sleep(length);
      return Counts.read(proc).since(before);
    } catch (IOException | DirectoryIteratorException e) {
      log.warn("cannot tell which cores are idle: {}", e.toString());
      return new CoreLoad(Map.of());
    }
  }

  private record Counts(CpuTicks cpus, Task self, Map<Path, Task> threads) {
    static Counts read(Path proc) throws IOException {
      Map<Path, Task> threads = new HashMap<>();
      try (DirectoryStream<Path> all = Files.newDirectoryStream(proc.resolve("self/task"))) {
        for (Path thread : all) {
          try {
            threads.put(thread, Task.read(thread));
          } catch (IOException e) {
            log.trace("a thread has ended", e);
          }
        }
      }
      return new Counts(CpuTicks.read(proc), Task.read(proc.resolve("self")), threads);
    }

    CoreLoad since(Counts before) {
      Map<Integer, Long> ownByCpu = new HashMap<>();
      threads.forEach(
          (id, now) -> {
            Task then = before.threads.get(id);
            ownByCpu.merge(now.cpu(), now.ticks() - (then == null ? 0 : then.ticks()), Long::sum);
          });
      Map<Integer, Long> busyByCpu = new HashMap<>();
      long elapsed = elapsedTicks(before);
      for (int cpu : cpus.all().keySet()) {
        // Idle time is exact, but a busy virtual CPU misses ticks. One tick is rounding.
        long missed = Math.max(0, elapsed - cpus.allSince(before.cpus, List.of(cpu)) - 1);
        busyByCpu.put(cpu, cpus.busySince(before.cpus, List.of(cpu)) + missed);
      }
      // A thread may have moved, so no CPU is charged more than all others used together.
      long allOthers =
          busyByCpu.values().stream().mapToLong(Long::longValue).sum()
              - (self.ticks() - before.self.ticks());
      Map<Integer, Double> pct = new HashMap<>();
      busyByCpu.forEach(
          (cpu, busy) -> {
            long others = Math.min(busy - ownByCpu.getOrDefault(cpu, 0L), allOthers);
            pct.put(cpu, PERCENT * Math.max(0, others) / elapsed);
          });
      return new CoreLoad(pct);
    }

    /** The median of what the CPUs have counted, and at least 1. */
    private long elapsedTicks(Counts before) {
      return cpus.all().keySet().stream()
          .mapToLong(cpu -> Math.max(1, cpus.allSince(before.cpus, List.of(cpu))))
          .sorted()
          .skip(cpus.all().size() / 2)
          .findFirst()
          .orElse(1);
    }
  }
}
