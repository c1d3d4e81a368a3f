package org.etcdbench.diagnose.capture;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a capture.
 *
 * @param profileOrNull the generated profile; null if no load was observed
 * @param summary sentences that describe the observed activity
 * @param keys lines of a table of key prefixes, largest first; empty if there are no keys
 */
public record Captured(
    @Nullable String profileOrNull, List<String> summary, List<String> keys, boolean interrupted) {

  public Captured {
    summary = List.copyOf(summary);
    keys = List.copyOf(keys);
  }

  /** The generated profile; empty if no load was observed. */
  public Optional<String> profile() {
    return Optional.ofNullable(profileOrNull);
  }
}
