package org.etcdbench.core.observe;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Counts the CPU time of this JVM's JIT compilers. Linux reports it for each thread. The JVM's own
 * figure is only the fallback, because it includes waiting for a CPU, and omits a compilation until
 * it ends, which can take seconds. Thread-safe.
 */
final class CompilerTime {
  static final CompilerTime OF_THIS_JVM =
      new CompilerTime(Path.of("/proc/self/task"), CompilerTime::reportedByJvmNs);

  private static final int MAX_FILE_BYTES = 64;

  private final Path threads;
  private final LongSupplier fallbackNs;
  private final Map<String, Long> compilerNs = new HashMap<>();
  private final Set<String> examined = new HashSet<>();
  private long totalNs;

  /**
   * Creates a counter.
   *
   * @param threads has a directory for each thread, as in proc_pid_task(5)
   */
  CompilerTime(Path threads, LongSupplier fallbackNs) {
    this.threads = threads;
    this.fallbackNs = fallbackNs;
  }

  /** The time so far. The JVM stops idle compilers; those count up to their last reading. */
  synchronized long totalNs() {
    String[] listed = threads.toFile().list();
    Set<String> alive = listed == null ? Set.of() : new HashSet<>(Arrays.asList(listed));
    examined.retainAll(alive);
    compilerNs.keySet().retainAll(alive);
    for (String thread : alive) {
      if (compilerNs.containsKey(thread) || (examined.add(thread) && isCompiler(thread))) {
        count(thread);
      }
    }
    return totalNs == 0 ? fallbackNs.getAsLong() : totalNs;
  }

  /** Linux keeps 15 characters of a name such as "C2 CompilerThread0". */
  private boolean isCompiler(String thread) {
    String name = read(thread, "comm");
    return name.contains(" CompilerT") || name.startsWith("JVMCI");
  }

  private void count(String thread) {
    String times = read(thread, "schedstat");
    int end = times.indexOf(' ');
    if (end > 0) {
      long ranNs = Long.parseLong(times, 0, end, 10);
      totalNs += Math.max(0, ranNs - compilerNs.getOrDefault(thread, 0L));
      compilerNs.put(thread, ranNs);
    }
  }

  /** Empty if the thread has ended, or the kernel does not provide the file. */
  private String read(String thread, String file) {
    try (InputStream in = new FileInputStream(threads.resolve(thread).resolve(file).toFile())) {
      return new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  private static long reportedByJvmNs() {
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    return compiler != null && compiler.isCompilationTimeMonitoringSupported()
        ? TimeUnit.MILLISECONDS.toNanos(compiler.getTotalCompilationTime())
        : 0;
  }
}
