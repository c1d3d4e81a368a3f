package org.etcdbench.core.observe.log;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A database snapshot received by a member that lagged too far behind the raft log. The messages
 * and fields come from {@code rafthttp/http.go} in etcd 3.4 to 3.7.
 *
 * @param at when the transfer completed
 * @param took the duration of the transfer
 */
public record ReceivedSnapshot(Instant at, Duration took, long bytes) {
  private static final String BEGINS = "receiving database snapshot";
  private static final String ENDS = "received and saved database snapshot";

  /** Returns the snapshots recorded in a member's log; empty if the log is unreadable. */
  public static List<ReceivedSnapshot> in(Path log) {
    List<ReceivedSnapshot> found = new ArrayList<>();
    try (BufferedReader lines = Files.newBufferedReader(log, StandardCharsets.UTF_8)) {
      Instant began = null;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.contains(BEGINS)) {
          began = at(line).orElse(null);
        } else if (line.contains(ENDS)) {
          read(line, began).ifPresent(found::add);
        }
      }
    } catch (IOException e) {
      return List.copyOf(found);
    }
    return List.copyOf(found);
  }

  private static Optional<ReceivedSnapshot> read(String line, @Nullable Instant began) {
    long bytes =
        entry(line).map(entry -> entry.number("incoming-snapshot-size-bytes", "")).orElse(0L);
    return at(line)
        .filter(at -> bytes > 0)
        .map(
            at ->
                new ReceivedSnapshot(
                    at, began == null ? Duration.ZERO : Duration.between(began, at), bytes));
  }

  private static Optional<Instant> at(String line) {
    return entry(line).map(LogEntry::stamp).map(Stamp::at);
  }

  private static Optional<LogEntry> entry(String line) {
    return LogEntry.of(JsonFields.at(line, 0));
  }
}
