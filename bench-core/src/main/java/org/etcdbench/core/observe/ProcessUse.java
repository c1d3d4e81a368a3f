package org.etcdbench.core.observe;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading.Counter;
import org.etcdbench.core.util.Units;

/** Measures the CPU time and disk writes of local members with the kernel's counters. */
final class ProcessUse {
  private static final String WRITE_BYTES = "write_bytes:";

  /** etcd's own count has steps of 10 ms, and includes the work for its scrapes. */
  private static final double SLACK_SECONDS = 0.1;

  private static final double SLACK_SHARE = 0.1;

  private final Path processes;
  private final Map<String, Long> ids;
  private final CpuWaits cpu;
  private final Map<String, Long> writtenBefore = new HashMap<>();
  private final Map<String, Double> ranSeconds = new HashMap<>();
  private final Map<String, Long> writtenBytes = new HashMap<>();

  /** Starts counting for the given process IDs by member name. */
  ProcessUse(Path processes, Map<String, Long> ids, CpuWaits cpu) {
    this.processes = processes;
    this.ids = ids;
    this.cpu = cpu;
    ids.forEach((member, id) -> written(id).ifPresent(bytes -> writtenBefore.put(member, bytes)));
  }

  /** Stops counting. */
  void end() {
    ids.forEach(
        (member, id) -> {
          cpu.since(member)
              .ifPresent(spent -> ranSeconds.put(member, spent.ranNs() / Units.NS_PER_S));
          Long before = writtenBefore.get(member);
          if (before != null) {
            written(id).ifPresent(bytes -> writtenBytes.put(member, bytes - before));
          }
        });
  }

  /**
   * Adds the counters to a member's metrics, unless etcd reports a different CPU time. The process
   * is then a wrapper script, and etcd is its child.
   */
  MemberMetrics addTo(MemberMetrics member) {
    Double ran = ranSeconds.get(member.member());
    double reported =
        member.counter(EtcdMetric.CPU_SECONDS.id()).map(Counter::increase).orElse(Double.NaN);
    if (ran == null
        || !(ran > 0 && Math.abs(ran - reported) <= SLACK_SECONDS + SLACK_SHARE * ran)) {
      return member;
    }
    return addUncheckedTo(member);
  }

  /** Adds the counters of a process that is known to be etcd itself. */
  MemberMetrics addUncheckedTo(MemberMetrics member) {
    Double ran = ranSeconds.get(member.member());
    if (ran == null) {
      return member;
    }
    MemberMetrics withCpu = member.with(MemberMetrics.CPU_RAN, new Counter(ran));
    Long bytes = writtenBytes.get(member.member());
    return bytes == null ? withCpu : withCpu.with(MemberMetrics.DISK_WRITTEN, new Counter(bytes));
  }

  /** See proc_pid_io(5). Empty if the kernel does not account for I/O. */
  private Optional<Long> written(long id) {
    try {
      return Files.readAllLines(processes.resolve(id + "/io"), StandardCharsets.US_ASCII).stream()
          .filter(line -> line.startsWith(WRITE_BYTES))
          .map(line -> Long.valueOf(line.substring(WRITE_BYTES.length()).strip()))
          .findFirst();
    } catch (IOException | NumberFormatException e) {
      return Optional.empty();
    }
  }
}
