package org.etcdbench.core.capture;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What came of looking at a cluster.
 *
 * @param profileOrNull a profile with a load like that of its clients; null if there was none
 * @param summary what was seen, in sentences
 * @param keys what the cluster holds, a table with the largest first; empty if there are no keys
 * @param interrupted whether somebody ended it early
 */
public record Captured(
    @Nullable String profileOrNull, List<String> summary, List<String> keys, boolean interrupted) {

  public Captured {
    summary = List.copyOf(summary);
    keys = List.copyOf(keys);
  }

  /** A profile with a load like that of the cluster's clients; empty if there was none. */
  public Optional<String> profile() {
    return Optional.ofNullable(profileOrNull);
  }
}
