package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kernel's counts of each CPU's time, in ticks of 10 ms. See proc_stat(5).
 *
 * @param busy the time spent on processes and interrupts, by CPU
 * @param all that time, idle time and steal time, by CPU
 */
record CpuTicks(Map<Integer, Long> busy, Map<Integer, Long> all) {
  private static final Pattern CPU = Pattern.compile("cpu[0-9]+( [0-9]+){8,}");
  private static final int IDLE = 3;
  private static final int IO_WAIT = 4;
  private static final int STEAL = 7;

  /** Reads the counts from a directory like {@code /proc}. */
  static CpuTicks read(Path proc) throws IOException {
    Map<Integer, Long> busy = new HashMap<>();
    Map<Integer, Long> all = new HashMap<>();
    for (String line : Files.readAllLines(proc.resolve("stat"), StandardCharsets.US_ASCII)) {
      if (CPU.matcher(line).matches()) {
        int cpu = Integer.parseInt(line.substring("cpu".length(), line.indexOf(' ')));
        // the columns after steal time are included in user time
        long[] ticks =
            Stream.of(line.split(" ", -1))
                .skip(1)
                .limit(STEAL + 1)
                .mapToLong(Long::parseLong)
                .toArray();
        long sum = Arrays.stream(ticks).sum();
        all.put(cpu, sum);
        busy.put(cpu, sum - ticks[IDLE] - ticks[IO_WAIT] - ticks[STEAL]);
      }
    }
    return new CpuTicks(busy, all);
  }

  long busySince(CpuTicks before, Collection<Integer> cpus) {
    return increase(before.busy, busy, cpus);
  }

  long allSince(CpuTicks before, Collection<Integer> cpus) {
    return increase(before.all, all, cpus);
  }

  private static long increase(
      Map<Integer, Long> before, Map<Integer, Long> after, Collection<Integer> cpus) {
    return cpus.stream()
        .filter(before::containsKey)
        .mapToLong(cpu -> Math.max(0, after.getOrDefault(cpu, 0L) - before.getOrDefault(cpu, 0L)))
        .sum();
  }

  /**
   * The count of one process or thread. See proc_pid_stat(5).
   *
   * @param cpu where it last ran
   */
  record Task(long ticks, int cpu) {
    private static final int FIRST_AFTER_NAME = 3;
    private static final int USER = 14;
    private static final int SYSTEM = 15;
    private static final int PROCESSOR = 39;

    /** Reads the count from a directory like {@code /proc/self}. */
    static Task read(Path directory) throws IOException {
      String line = Files.readString(directory.resolve("stat"), StandardCharsets.ISO_8859_1);
      // the name may contain spaces and parentheses
      String[] fields = line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1);
      if (fields.length <= PROCESSOR - FIRST_AFTER_NAME) {
        throw new IOException("too few fields in " + directory.resolve("stat"));
      }
      return new Task(
          Long.parseLong(fields[USER - FIRST_AFTER_NAME])
              + Long.parseLong(fields[SYSTEM - FIRST_AFTER_NAME]),
          Integer.parseInt(fields[PROCESSOR - FIRST_AFTER_NAME]));
    }
  }
}
