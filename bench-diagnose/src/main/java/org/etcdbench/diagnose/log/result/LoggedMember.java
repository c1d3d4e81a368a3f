package org.etcdbench.diagnose.log.result;

import java.util.Map;

/**
 * The event counts in one member's log.
 *
 * @param name the pod, host or container name, or else the file name
 * @param counts the non-zero event counts
 */
public record LoggedMember(String name, Map<LogCount, Long> counts) {
  public LoggedMember {
    counts = Map.copyOf(counts);
  }

  public long count(LogCount kind) {
    return counts.getOrDefault(kind, 0L);
  }
}
