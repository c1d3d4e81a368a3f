package org.etcdbench.core.result.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSummary;

/**
 * A {@code run.json} that is laid out as this version writes it, and small enough to be read in a
 * faster way.
 */
final class UsualFile {
  private static final long USUAL_BYTES = 16 << 20;
  private static final byte[] USUAL_START =
      ("{\n  \"schemaVersion\": " + BenchResult.SCHEMA_VERSION + ",\n")
          .getBytes(StandardCharsets.UTF_8);
  private static final String RUNS = "\n      \"runs\": [\n";
  private static final String END_OF_RUNS = "\n      ]";

  /** Each holds a whole file, however many CPUs there are. */
  private static final Semaphore READERS = new Semaphore(4);

  private UsualFile() {}

  static boolean isUsual(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Files.size(file) <= USUAL_BYTES
          && Arrays.equals(in.readNBytes(USUAL_START.length), USUAL_START);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * The same as {@link RunJson#readSummary}, but finds the ends of runs by their indentation, and
   * sees nothing that is wrong within them; empty if that cannot be done.
   */
  static Optional<ResultSummary> skimSummary(Path file) {
    if (!isUsual(file)) {
      return Optional.empty();
    }
    READERS.acquireUninterruptibly();
    try {
      String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
      StringBuilder rest = new StringBuilder();
      int from = 0;
      for (int runs = bytes.indexOf(RUNS); runs >= 0; runs = bytes.indexOf(RUNS, from)) {
        rest.append(bytes, from, runs).append(RUNS);
        from = bytes.indexOf(END_OF_RUNS, runs);
        if (from < 0) {
          return Optional.empty();
        }
      }
      rest.append(bytes, from, bytes.length());
      return Optional.of(
          RunJson.summary(
              file,
              new ByteArrayInputStream(rest.toString().getBytes(StandardCharsets.ISO_8859_1))));
    } catch (IOException e) {
      return Optional.empty();
    } finally {
      READERS.release();
    }
  }
}
