package org.etcdbench.cli.diagnose;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;

/** Counts what is read, reports it from time to time, and enforces the limits on bundles. */
final class ReadingProgress {
  private static final int MAX_ENTRIES = 200_000;
  private static final long MAX_BYTES = 16L << 30;
  private static final Duration PERIOD = Duration.ofSeconds(3);

  private final Time time;
  private final Consumer<String> report;
  private long nextReportNs;
  private long entries;
  private long files;
  private long plainBytes;
  private long bundledBytes;

  ReadingProgress(Time time, Consumer<String> report) {
    this.time = time;
    this.report = report;
    this.nextReportNs = time.nanoTime() + PERIOD.toNanos();
  }

  /** Takes the size as a double, because the sizes that an archive declares may overflow a sum. */
  static void checkLimits(String bundle, long entries, double bytes) {
    if (entries > MAX_ENTRIES || bytes > MAX_BYTES) {
      throw new UsageException(
          "%s: exceeds the limit of %s files or %s, unpacked; pass only the part about etcd"
              .formatted(bundle, Units.number(MAX_ENTRIES), Units.bytes(MAX_BYTES)));
    }
  }

  /**
   * Counts an entry of an archive before it is read.
   *
   * @param declaredBytes its size according to its header; negative if that has none
   */
  void entry(String archive, long declaredBytes) {
    checkLimits(archive, ++entries, (double) bundledBytes + declaredBytes);
  }

  /** A single log may have any size. */
  InputStream ofPlainFile(InputStream in) {
    return new Counted(in, bytes -> plainBytes += bytes);
  }

  InputStream ofBundledFile(String path, InputStream in) {
    return new Counted(
        in,
        bytes -> {
          bundledBytes += bytes;
          checkLimits(path, entries, (double) bundledBytes);
        });
  }

  /** Its readers use blocks, so the few single bytes are not counted. */
  private final class Counted extends FilterInputStream {
    private final LongConsumer count;

    Counted(InputStream in, LongConsumer count) {
      super(in);
      this.count = count;
      files++;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int bytes = super.read(buffer, offset, length);
      count.accept(Math.max(0, bytes));
      if (time.nanoTime() - nextReportNs >= 0) {
        nextReportNs = time.nanoTime() + PERIOD.toNanos();
        report.accept(
            "Read %s of %s so far."
                .formatted(
                    Units.decimalBytes(plainBytes + bundledBytes), Units.count(files, "file")));
      }
      return bytes;
    }
  }
}
