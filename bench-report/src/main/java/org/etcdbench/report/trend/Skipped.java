package org.etcdbench.report.trend;

import java.util.List;
import java.util.Optional;

/**
 * The results of a folder that a trend cannot use.
 *
 * @param names oldest first
 * @param newest the one that is newer than all results of the trend, if any
 */
public record Skipped(List<String> names, Optional<String> newest) {
  public static final Skipped NONE = new Skipped(List.of(), Optional.empty());

  public Skipped {
    names = List.copyOf(names);
  }
}
