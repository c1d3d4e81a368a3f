package org.etcdbench.core.result.log;

import java.util.Map;

/**
 * What one member logged.
 *
 * @param name its pod, host or container, or else the name of its file
 * @param counts only of the events that occurred
 */
public record LoggedMember(String name, Map<LogCount, Long> counts) {
  public LoggedMember {
    counts = Map.copyOf(counts);
  }

  /** How many events of this kind it logged. */
  public long count(LogCount kind) {
    return counts.getOrDefault(kind, 0L);
  }
}
