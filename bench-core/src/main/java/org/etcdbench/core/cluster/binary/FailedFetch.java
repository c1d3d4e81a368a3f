package org.etcdbench.core.cluster.binary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.etcdbench.core.time.Time;

/**
 * Remembers in the cache that a version could not be fetched, so that not every start waits for the
 * same failure.
 */
final class FailedFetch {
  private static final Duration KEPT = Duration.ofHours(1);
  private static final int MAX_CHARS = 300;

  private final Path file;
  private final Time time;

  /**
   * What is remembered of a version.
   *
   * @param directory the cache's; need not exist
   */
  FailedFetch(Path directory, String version, Time time) {
    this.file = directory.resolve(".not-fetched-" + version);
    this.time = time;
  }

  /** When and why it last failed, in words; empty if it never did, or over an hour ago. */
  Optional<String> recent() {
    try {
      String[] parts = Files.readString(file).split("\n", 2);
      Duration passed = Duration.between(Instant.parse(parts[0]), time.now());
      // a clock that was set back must not keep us from trying for longer
      if (parts.length < 2 || passed.isNegative() || passed.compareTo(KEPT) >= 0) {
        return Optional.empty();
      }
      return Optional.of(
          "could not be fetched "
              + passed.toMinutes()
              + " min ago (next attempt in "
              + KEPT.minus(passed).toMinutes()
              + " min): "
              + parts[1]);
    } catch (IOException | DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Remembers that it failed just now; returns that in words. */
  String now(String reason) {
    String line = reason.replaceAll("\\s+", " ");
    String said = line.length() > MAX_CHARS ? line.substring(0, MAX_CHARS) + "…" : line;
    write(time.now() + "\n" + said);
    return "could not be fetched: " + said;
  }

  private void write(String text) {
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    } catch (IOException e) {
      // the next start waits for the failure once more, and that is all
      return;
    }
  }

  /** Forgets it: it was fetched. */
  void forget() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // it is forgotten by itself after an hour
      return;
    }
  }
}
