package org.etcdbench.cluster.connected;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the system error, such as a full disk, that made a member exit. Only its log has it. */
final class SystemFailure {
  /** Leaves room for a stack trace after the error. */
  private static final int LAST_BYTES = 256 << 10;

  /** Go's messages for system call errors. */
  private static final List<String> FAILURES =
      List.of(
          "no space left on device",
          "disk quota exceeded",
          "read-only file system",
          "input/output error",
          "file too large",
          "too many open files",
          "cannot allocate memory");

  /** Markers of fatal log lines. The member may have recovered from other errors. */
  private static final List<String> SEVERE =
      List.of("\"level\":\"fatal\"", "\"level\":\"panic\"", "panic: ", "fatal error: ");

  private SystemFailure() {}

  /** Returns the fatal system error in the log, if any. */
  static Optional<String> in(Path log) {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      file.seek(Math.max(0, file.length() - LAST_BYTES));
      byte[] last = new byte[(int) (file.length() - file.getFilePointer())];
      file.readFully(last);
      return new String(last, StandardCharsets.UTF_8)
          .lines()
          .filter(line -> SEVERE.stream().anyMatch(line::contains))
          .flatMap(line -> FAILURES.stream().filter(line::contains))
          .findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
