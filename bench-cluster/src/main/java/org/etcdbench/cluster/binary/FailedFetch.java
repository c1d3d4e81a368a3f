package org.etcdbench.cluster.binary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.etcdbench.core.time.Time;

/** Records a failed download in the cache, so that later invocations do not wait for it again. */
final class FailedFetch {
  private static final Duration MAX_AGE = Duration.ofHours(1);
  private static final int MAX_CHARS = 300;

  private final Path file;
  private final Time time;

  FailedFetch(Path directory, String version, Time time) {
    this.file = directory.resolve(".not-fetched-" + version);
    this.time = time;
  }

  /** Describes the last failure; empty if there was none in the past hour. */
  Optional<String> recent() {
    try {
      String[] parts = Files.readString(file).split("\n", 2);
      Duration passed = Duration.between(Instant.parse(parts[0]), time.now());
      // a clock that was set back must not postpone the next attempt
      if (parts.length < 2 || passed.isNegative() || passed.compareTo(MAX_AGE) >= 0) {
        return Optional.empty();
      }
      return Optional.of(
          "could not be fetched "
              + passed.toMinutes()
              + " min ago (next attempt in "
              + MAX_AGE.minus(passed).toMinutes()
              + " min): "
              + parts[1]);
    } catch (IOException | DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Records a failure and returns its description. */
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
      // harmless: the next invocation just tries the download again
      return;
    }
  }

  /** Clears the record after a successful download. */
  void forget() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // the record expires after an hour anyway
      return;
    }
  }
}
