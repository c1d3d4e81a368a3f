package org.etcdbench.core.result.store;

import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lines of a stored {@code latency.hlog}, which a killed process may have left unfinished. */
record StoredIntervals(Path file) {

  private static final Pattern BASE_TIME =
      Pattern.compile("#\\[BaseTime: (\\d{1,12})\\.(\\d{3}) .*");

  /** See {@link IntervalTag}. */
  private static final Pattern ENTRY = Pattern.compile("Tag=[^,]*:r(\\d{1,9}):[iw]\\d+:[^:,]+,.*");

  /** Opens the log that receives the lines. */
  interface Target {
    HistogramLog open(Instant baseTime) throws IOException;
  }

  /** The finished log or else the partial one; empty if there is neither. */
  static Optional<StoredIntervals> find(Path log) {
    return Stream.of(log, AtomicFile.partial(log))
        .filter(Files::exists)
        .findFirst()
        .map(StoredIntervals::new);
  }

  /** Copies the entries of the first repetitions. A truncated last line is left out. */
  void copy(int repetitions, Target target) throws IOException {
    try (BufferedReader reader = open()) {
      boolean truncated = truncated();
      Instant baseTime = null;
      String line = reader.readLine();
      while (line != null) {
        String next = reader.readLine();
        Matcher base = BASE_TIME.matcher(line);
        Matcher entry = ENTRY.matcher(line);
        if (base.matches()) {
          baseTime = Instant.ofEpochMilli(Long.parseLong(base.group(1) + base.group(2)));
        } else if (entry.matches()
            && Integer.parseInt(entry.group(1)) <= repetitions
            && (next != null || !truncated)) {
          if (baseTime == null) {
            throw new ResultFormatException(file, "the header has no BaseTime");
          }
          target.open(baseTime).appendLine(line);
        }
        line = next;
      }
    }
  }

  /** Uses no channel, because Ctrl-C would close it. */
  private BufferedReader open() throws IOException {
    try {
      return new BufferedReader(new FileReader(file.toFile(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw IoErrors.describe("read", file, e);
    }
  }

  private boolean truncated() throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "r")) {
      bytes.seek(Math.max(0, bytes.length() - 1));
      return bytes.read() != '\n';
    }
  }
}
