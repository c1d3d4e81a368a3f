package org.etcdbench.diagnose.preflight;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.time.Time;

/**
 * Measures a disk's sync latency for small writes. Mirrors the command recommended for etcd, {@code
 * fio --rw=write --ioengine=sync --fdatasync=1 --size=22m --bs=2300}, so the same limit applies.
 * Preallocates the file, as fio and etcd's WAL do.
 */
final class FsyncProbe {
  /** The size of each write, about that of a WAL entry. */
  static final int WRITE_BYTES = 2300;

  /** The total number of bytes to write. */
  static final int FILE_BYTES = 22 << 20;

  /** The maximum duration of the probe. */
  static final Duration LIMIT = Duration.ofSeconds(30);

  private static final long ALLOCATE_LIMIT_SECONDS = 30;

  private final Time time;

  FsyncProbe(Time time) {
    this.time = time;
  }

  /**
   * The measured fdatasync latencies.
   *
   * @param fileSystem the file system type
   * @param writes the number of synced writes, at least 1
   */
  record Finding(String fileSystem, int writes, long p50Ns, long p99Ns, long maxNs) {}

  /**
   * Writes a file in this directory, syncing each write, and deletes it.
   *
   * @throws IOException if the directory cannot be written to
   */
  Finding measure(Path directory) throws IOException, InterruptedException {
    if (!Files.isDirectory(directory)) {
      throw new IOException(directory + " is not a directory");
    }
    Path file = Files.createTempFile(directory, ".etcd-bench-fsync-", ".tmp");
    try {
      return measureWith(file);
    } catch (ClosedByInterruptException e) {
      // FileChannel throws this on an interrupt and leaves the interrupt flag set.
      Thread.interrupted();
      InterruptedException interruption = new InterruptedException("interrupted during fsync");
      interruption.initCause(e);
      throw interruption;
    } finally {
      Files.delete(file);
    }
  }

  private Finding measureWith(Path file) throws IOException, InterruptedException {
    allocate(file);
    SortedTimes times = new SortedTimes(write(file));
    return new Finding(
        Files.getFileStore(file).type(),
        times.count(),
        times.percentileNs(50),
        times.percentileNs(99),
        times.percentileNs(100));
  }

  private long[] write(Path file) throws IOException, InterruptedException {
    ByteBuffer block = ByteBuffer.allocateDirect(WRITE_BYTES);
    long[] syncsNs = new long[FILE_BYTES / WRITE_BYTES];
    int done = 0;
    long startNs = time.nanoTime();
    try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
      while (done < syncsNs.length && time.nanoTime() - startNs < LIMIT.toNanos()) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        fill(block, done);
        while (block.hasRemaining()) {
          out.write(block);
        }
        long syncNs = time.nanoTime();
        out.force(false);
        syncsNs[done++] = time.nanoTime() - syncNs;
      }
    }
    return Arrays.copyOf(syncsNs, done);
  }

  /** Fills the block with a pattern, because some disks skip writes of zeros. */
  private static void fill(ByteBuffer block, int number) {
    block.clear();
    while (block.hasRemaining()) {
      block.put((byte) (block.position() * 31 + number));
    }
    block.flip();
  }

  /**
   * Preallocates the file so that syncs do not allocate blocks. Java has no API for this, so it
   * runs fallocate, or only sets the file's length if that fails.
   */
  private static void allocate(Path file) throws IOException, InterruptedException {
    try {
      Process allocation =
          new ProcessBuilder("fallocate", "-l", Integer.toString(FILE_BYTES), file.toString())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      boolean ended = allocation.waitFor(ALLOCATE_LIMIT_SECONDS, TimeUnit.SECONDS);
      if (ended && allocation.exitValue() == 0) {
        return;
      }
      allocation.destroyForcibly();
    } catch (IOException e) {
      // fallocate is not installed; use the fallback below.
    }
    try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
      out.write(ByteBuffer.allocate(1), FILE_BYTES - 1L);
      out.force(true);
    }
  }
}
