package org.etcdbench.core.observe;

import static org.etcdbench.core.util.Units.PERCENT;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.ThreadNames;
import org.jspecify.annotations.Nullable;

/**
 * Measures this process's CPU use over successive intervals. Threads that exit during an interval
 * count only toward the process total. Relay threads are excluded, because they simulate the
 * network. Not thread-safe.
 */
public final class GeneratorProbe {
  private static final OperatingSystemMXBean PROCESS =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final Time time;
  private final Set<Long> relays = relays();
  private final List<Connection> connections;
  private long atNs;
  private long cpuNs;
  private long compilationNs = CompilerTime.OF_THIS_JVM.totalNs();
  private Map<Long, Long> threadCpuNs;

  private GeneratorProbe(Time time, List<Connection> connections) {
    this.time = time;
    this.connections = connections;
    this.atNs = time.nanoTime();
    this.cpuNs = processCpuNs();
    this.threadCpuNs = threads();
  }

  public static GeneratorProbe start(Time time) {
    return start(time, List.of());
  }

  /** Starts a probe that also measures the I/O threads of these connections by themselves. */
  public static GeneratorProbe start(Time time, List<Connection> connections) {
    return new GeneratorProbe(time, List.copyOf(connections));
  }

  /**
   * The CPU use in one interval.
   *
   * @param elapsedNs the interval's length; never negative
   * @param cpuNs the process's CPU time; never negative
   * @param busiestThreadPct the busiest thread's CPU utilization, in percent
   * @param compilationNs the CPU time of the JIT compilers; never negative
   * @param driverCpuNs the CPU time of the connections' I/O threads; null if they are unknown
   */
  public record Stretch(
      long elapsedNs,
      long cpuNs,
      double busiestThreadPct,
      long compilationNs,
      @Nullable Long driverCpuNs) {}

  /** Ends the current interval and starts the next. */
  public Stretch lap() {
    long nowNs = time.nanoTime();
    long nowCpuNs = processCpuNs();
    long nowCompilationNs = CompilerTime.OF_THIS_JVM.totalNs();
    Map<Long, Long> nowThreads = threads();
    Set<Long> driverThreads = driverThreads();
    long busiestNs = 0;
    long driverNs = 0;
    for (Map.Entry<Long, Long> thread : nowThreads.entrySet()) {
      long before = threadCpuNs.getOrDefault(thread.getKey(), 0L);
      busiestNs = Math.max(busiestNs, thread.getValue() - before);
      if (driverThreads.contains(thread.getKey())) {
        driverNs += Math.max(0, thread.getValue() - before);
      }
    }
    long elapsedNs = Math.max(0, nowNs - atNs);
    double busiestPct = elapsedNs == 0 ? 0 : PERCENT * busiestNs / elapsedNs;
    Stretch stretch =
        new Stretch(
            elapsedNs,
            Math.max(0, nowCpuNs - cpuNs),
            busiestPct,
            Math.max(0, nowCompilationNs - compilationNs),
            driverThreads.isEmpty() ? null : driverNs);
    compilationNs = nowCompilationNs;
    atNs = nowNs;
    cpuNs = nowCpuNs;
    threadCpuNs = nowThreads;
    return stretch;
  }

  /** Read after each interval, because a connection may learn its threads only from the load. */
  private Set<Long> driverThreads() {
    Set<Long> ids = new HashSet<>();
    for (Connection connection : connections) {
      for (Thread thread : connection.ioThreads()) {
        ids.add(thread.getId());
      }
    }
    return ids;
  }

  private long processCpuNs() {
    return PROCESS.getProcessCpuTime()
        - relays.stream().mapToLong(GeneratorProbe::threadCpuNs).sum();
  }

  private Map<Long, Long> threads() {
    Map<Long, Long> times = new HashMap<>();
    for (ThreadInfo thread : THREADS.getThreadInfo(THREADS.getAllThreadIds())) {
      // no request queues behind a blocking client, and its CPU time is what is being measured
      if (thread != null
          && !relays.contains(thread.getThreadId())
          && !thread.getThreadName().equals(ThreadNames.BLOCKING_CLIENT)) {
        times.put(thread.getThreadId(), threadCpuNs(thread.getThreadId()));
      }
    }
    return times;
  }

  /** Finds the relay threads, which start before the measurement and outlive it. */
  private static Set<Long> relays() {
    return Stream.of(THREADS.getThreadInfo(THREADS.getAllThreadIds()))
        .filter(thread -> thread != null && thread.getThreadName().startsWith(PeerDelay.THREAD))
        .map(ThreadInfo::getThreadId)
        .collect(Collectors.toSet());
  }

  private static long threadCpuNs(long id) {
    // The JVM returns -1 for a thread that has exited.
    return Math.max(0, THREADS.getThreadCpuTime(id));
  }
}
