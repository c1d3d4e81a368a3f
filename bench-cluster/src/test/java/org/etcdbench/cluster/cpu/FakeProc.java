package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.time.Time;

/** The CPU counts of a machine on which processes run while its clock sleeps. */
final class FakeProc implements Time {
  private static final long TICK_MS = 10;

  private final Path root;
  private final int cpus;
  private final ManualTime clock = new ManualTime();
  private final Map<String, Running> running = new HashMap<>();
  private final Map<String, Long> ticksByProcess = new HashMap<>();
  private final Map<Integer, Long> busyTicksByCpu = new HashMap<>();
  private final Map<Integer, String> stalledLines = new HashMap<>();
  private long elapsedTicks;

  private record Running(int cpu, int pct) {}

  FakeProc(Path root, int cpus) {
    this.root = root;
    this.cpus = cpus;
    run("self", 0, 0);
  }

  /** From now on, a process uses this part of a CPU. */
  void run(String process, int cpu, int pct) {
    running.put(process, new Running(cpu, pct));
    writeCounts();
  }

  /** From now on, a CPU counts no ticks, like a busy virtual CPU that its host holds up. */
  void stall(int cpu) {
    stalledLines.put(cpu, line(cpu));
  }

  void allow(String process, String list) {
    write("proc/" + process + "/status", "Cpus_allowed_list:\t" + list);
  }

  /** Makes the CPUs 0 and 1 one core, 2 and 3 the next, and so on. */
  void pairThreads() {
    for (int cpu = 0; cpu < cpus; cpu++) {
      int first = cpu - cpu % 2;
      write(
          "sys/devices/system/cpu/cpu" + cpu + "/topology/thread_siblings_list",
          first + "-" + (first + 1));
    }
  }

  ClaimedCores.Source source() {
    return new ClaimedCores.Source(
        root.resolve("proc"), new CoreClaims(root.resolve("claims")), this);
  }

  Duration elapsed() {
    return Duration.ofMillis(elapsedTicks * TICK_MS);
  }

  @Override
  public void sleep(Duration duration) {
    clock.advance(duration);
    long ticks = duration.toMillis() / TICK_MS;
    elapsedTicks += ticks;
    running.forEach(
        (process, on) -> {
          ticksByProcess.merge(process, ticks * on.pct() / 100, Long::sum);
          busyTicksByCpu.merge(on.cpu(), ticks * on.pct() / 100, Long::sum);
        });
    writeCounts();
  }

  private void writeCounts() {
    write(
        "proc/stat",
        IntStream.range(0, cpus).mapToObj(this::line).collect(Collectors.joining("\n")));
    running.forEach(
        (process, on) -> {
          String line =
              "1 (a) b) R"
                  + " 0".repeat(10)
                  + (" " + ticksByProcess.getOrDefault(process, 0L))
                  + " 0".repeat(24)
                  + (" " + on.cpu() + " 0");
          write("proc/" + process + "/stat", line);
          write("proc/" + process + "/task/1/stat", line);
        });
  }

  private String line(int cpu) {
    long busy = busyTicksByCpu.getOrDefault(cpu, 0L);
    return stalledLines.getOrDefault(
        cpu, "cpu" + cpu + " " + busy + " 0 0 " + (elapsedTicks - busy) + " 0 0 0 0 0 0");
  }

  private void write(String name, String text) {
    try {
      Path file = root.resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, text + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void sleepUntil(long atNs) {
    sleep(Duration.ofNanos(Math.max(0, atNs - nanoTime())));
  }

  @Override
  public long nanoTime() {
    return clock.nanoTime();
  }

  @Override
  public Instant now() {
    return clock.now();
  }
}
