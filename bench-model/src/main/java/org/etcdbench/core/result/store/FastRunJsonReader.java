package org.etcdbench.core.result.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSummary;

/** A fast path for small {@code run.json} files in exactly the layout this version writes. */
final class FastRunJsonReader {
  private static final long MAX_BYTES = 16 << 20;
  private static final byte[] EXPECTED_START =
      ("{\n  \"schemaVersion\": " + BenchResult.SCHEMA_VERSION + ",\n")
          .getBytes(StandardCharsets.UTF_8);
  private static final Mark RUNS = new Mark("\n      \"runs\": [\n");
  private static final Mark END_OF_RUNS = new Mark("\n      ]");

  /** Read buffer size, small enough to stay in the CPU cache. */
  static final int BUFFER_BYTES = 64 << 10;

  private FastRunJsonReader() {}

  static boolean supports(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Files.size(file) <= MAX_BYTES
          && Arrays.equals(in.readNBytes(EXPECTED_START.length), EXPECTED_START);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Like {@link RunJson#readSummary}, but skips runs by their indentation without validating them.
   * Returns empty if the fast path does not apply, as for an existing cluster, whose member IDs are
   * in the runs.
   */
  static Optional<ResultSummary> skimSummary(Path file) {
    if (!supports(file)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(RunJson.summary(file, new ByteArrayInputStream(withoutRuns(in))))
          .filter(summary -> !summary.environment().existingCluster());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the JSON with its runs arrays emptied. Truncated input gives truncated output. */
  static byte[] withoutRuns(InputStream in) throws IOException {
    ByteArrayOutputStream rest = new ByteArrayOutputStream();
    byte[] piece = new byte[BUFFER_BYTES];
    boolean inRuns = false;
    int held = 0;
    while (true) {
      int length = held + in.readNBytes(piece, held, piece.length - held);
      int from = 0;
      for (int at = mark(inRuns).in(piece, 0, length);
          at < length;
          at = mark(inRuns).in(piece, from, length)) {
        rest.write(piece, from, inRuns ? 0 : at - from);
        rest.write(mark(inRuns).bytes);
        // The newline after the opening bracket may also start the closing marker.
        from = at + mark(inRuns).bytes.length - (inRuns ? 0 : 1);
        inRuns = !inRuns;
      }
      boolean last = length < piece.length;
      // Keep the tail, because a marker may span two reads.
      held = last ? 0 : Math.min(RUNS.bytes.length, length - from);
      rest.write(piece, from, inRuns ? 0 : length - held - from);
      if (last) {
        return rest.toByteArray();
      }
      System.arraycopy(piece, length - held, piece, 0, held);
    }
  }

  private static Mark mark(boolean inRuns) {
    return inRuns ? END_OF_RUNS : RUNS;
  }

  /** A marker string with a skip table for fast searching (Horspool 1980). */
  private static final class Mark {
    private final byte[] bytes;
    private final int[] skips = new int[1 << Byte.SIZE];

    Mark(String text) {
      bytes = text.getBytes(StandardCharsets.US_ASCII);
      Arrays.fill(skips, bytes.length);
      for (int i = 0; i < bytes.length - 1; i++) {
        skips[bytes[i]] = bytes.length - 1 - i;
      }
    }

    /** Returns the index of the first match in the range, or {@code to} if there is none. */
    int in(byte[] piece, int from, int to) {
      int last = bytes.length - 1;
      for (int end = from + last; end < to; end += skips[piece[end] & 0xff]) {
        if (piece[end] == bytes[last] && Arrays.equals(piece, end - last, end, bytes, 0, last)) {
          return end - last;
        }
      }
      return to;
    }
  }
}
