package org.etcdbench.core.result.store;

import static org.etcdbench.core.util.Units.MS_PER_S;
import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.HdrHistogram.HistogramLogWriter;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.histogram.Histograms;

/**
 * Writes an HdrHistogram log in format 1.3 to {@code <name>.partial}, and renames it when finished.
 * Not thread-safe.
 *
 * <p>Lines are formatted in memory, because {@link HistogramLogWriter} uses a {@link PrintStream},
 * which swallows I/O errors.
 */
final class HistogramLog implements Closeable {

  private final Path target;
  private final Path partial;
  private final RandomAccessFile file;
  private final long baseMs;
  private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
  private final HistogramLogWriter writer =
      new HistogramLogWriter(new PrintStream(lines, false, StandardCharsets.UTF_8));
  private long wholeBytes;

  private HistogramLog(Path target, Path partial, RandomAccessFile file, long baseMs) {
    this.target = target;
    this.partial = partial;
    this.file = file;
    this.baseMs = baseMs;
  }

  /**
   * Creates a log and writes its header.
   *
   * @param target the final path
   * @param startedAt base and start time of the log
   * @param comment a one-line description
   */
  static HistogramLog create(Path target, Instant startedAt, String comment) throws IOException {
    Path partial = AtomicFile.partial(target);
    HistogramLog log = new HistogramLog(target, partial, open(partial), startedAt.toEpochMilli());
    try {
      log.header(comment);
    } catch (IOException e) {
      log.file.close();
      throw e;
    }
    return log;
  }

  /** Avoids a channel, because an interrupt (Ctrl-C) would close it and lose measurements. */
  private static RandomAccessFile open(Path partial) throws IOException {
    try {
      return new RandomAccessFile(partial.toFile(), "rw");
    } catch (IOException e) {
      throw IoErrors.describe("write", partial, e);
    }
  }

  private void header(String comment) throws IOException {
    writer.outputComment("[" + comment + "]");
    writer.outputLogFormatVersion();
    writer.outputBaseTime(baseMs);
    writer.outputStartTime(baseMs);
    writer.outputLegend();
    flush();
  }

  /**
   * Appends entries without syncing, which would disturb members on the same disk. The log is
   * unchanged on failure.
   */
  void append(List<IntervalEntry> entries) throws IOException {
    for (IntervalEntry entry : entries) {
      long startMs = entry.start().toEpochMilli() - baseMs;
      writer.outputIntervalHistogram(
          startMs / MS_PER_S,
          (startMs + entry.length().toMillis()) / MS_PER_S,
          entry.histogram(),
          NS_PER_MS);
    }
    flush();
  }

  /**
   * Appends the line of one interval. It takes over the encoded histogram, because unpacking and
   * packing it again would take minutes for a long run.
   */
  void append(String tag, Instant start, Duration length, Latency latency) throws IOException {
    long[] maxNs = {0};
    Histograms.forEachBucket(latency.histogram(), (highestNs, count) -> maxNs[0] = highestNs);
    appendLine(
        String.join(
            ",",
            "Tag=" + IntervalTag.check(tag),
            decimal(start.toEpochMilli() - baseMs, 3),
            decimal(length.toMillis(), 3),
            decimal(maxNs[0], 6),
            latency.histogram()));
  }

  /** Divides by a power of ten, and keeps three decimals like {@link HistogramLogWriter}. */
  private static String decimal(long value, int power) {
    return BigDecimal.valueOf(value, power).setScale(3, RoundingMode.HALF_UP).toPlainString();
  }

  /** Appends a line of another log that has the same base time. */
  void appendLine(String line) throws IOException {
    lines.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
    flush();
  }

  private void flush() throws IOException {
    byte[] bytes = lines.toByteArray();
    lines.reset();
    try {
      file.write(bytes);
      wholeBytes += bytes.length;
    } catch (IOException e) {
      IOException described = IoErrors.describe("write", partial, e);
      dropBrokenLine(described);
      throw described;
    }
  }

  private void dropBrokenLine(IOException reason) {
    try {
      file.setLength(wholeBytes);
      file.seek(wholeBytes);
    } catch (IOException e) {
      reason.addSuppressed(e);
    }
  }

  /** Syncs and closes the log, and moves it to its final name. */
  void finish() throws IOException {
    try (file) {
      file.getFD().sync();
      AtomicFile.move(partial, target);
    } catch (IOException e) {
      throw IoErrors.describe("write", target, e);
    }
  }

  /** Leaves the log under its partial name, unless it was finished. */
  @Override
  public void close() throws IOException {
    file.close();
  }
}
