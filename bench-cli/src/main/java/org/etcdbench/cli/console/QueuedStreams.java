package org.etcdbench.cli.console;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.etcdbench.core.time.Time;

/**
 * Writes stdout and stderr in the background, so that neither a terminal that is stopped with
 * Ctrl-S nor a full pipe blocks a command. Output keeps its order. Thread-safe.
 */
public final class QueuedStreams {
  private static final Path STDOUT = Path.of("/dev/fd/1");
  private static final Path STDERR = Path.of("/dev/fd/2");

  /** Whatever reaches the terminal in another way must {@link #drain} these first. */
  public static final QueuedStreams PROCESS = ofProcess();

  /** A stream's queue holds about a day of verbose progress. Beyond that, a write waits. */
  static final int MAX_BYTES = 16 << 20;

  /** The heap that a queued write takes besides its text. */
  private static final int OVERHEAD_BYTES = 128;

  /** More than a reader that keeps up leaves in the queue. */
  private static final int BEHIND_BYTES = 8 << 10;

  /** How long a write waits for an earlier one to the other stream, which may be blocked. */
  private static final long ORDER_NS = TimeUnit.MILLISECONDS.toNanos(200);

  /** Opens when the newest write to either stream is done. */
  private final AtomicReference<CountDownLatch> newest =
      new AtomicReference<>(new CountDownLatch(0));

  private final Queued out;
  private final Queued err;

  private QueuedStreams(
      WatchedOutput out, WatchedOutput err, Executor outWriter, Executor errWriter) {
    this.out = new Queued(out, outWriter);
    this.err = new Queued(err, errWriter);
  }

  /** Writes on the caller's thread, for streams that cannot block. */
  static QueuedStreams direct(WatchedOutput out, WatchedOutput err) {
    return new QueuedStreams(out, err, Runnable::run, Runnable::run);
  }

  /**
   * Writes on daemon threads.
   *
   * @param sameFile whether both streams block together; otherwise neither holds back the other
   */
  static QueuedStreams inBackground(WatchedOutput out, WatchedOutput err, boolean sameFile) {
    Executor first = writer();
    return new QueuedStreams(out, err, first, sameFile ? first : writer());
  }

  private static Executor writer() {
    return Executors.newSingleThreadExecutor(
        task -> {
          Thread thread = new Thread(task, "output");
          thread.setDaemon(true);
          return thread;
        });
  }

  private static QueuedStreams ofProcess() {
    return inBackground(
        new WatchedOutput(new FileOutputStream(FileDescriptor.out), () -> isPipe(1)),
        new WatchedOutput(new FileOutputStream(FileDescriptor.err), () -> isPipe(2)),
        isSameFile(STDOUT, STDERR));
  }

  private static boolean isSameFile(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns false if {@code /proc} is unavailable. */
  private static boolean isPipe(int descriptor) {
    try {
      String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
      return target.startsWith("pipe:") || target.startsWith("socket:");
    } catch (IOException e) {
      return false;
    }
  }

  Queued out() {
    return out;
  }

  Queued err() {
    return err;
  }

  /** Returns stderr without filters, for the output of a child that has filtered it. */
  public OutputStream unfilteredErr() {
    return err;
  }

  /** Returns the unfiltered stream that a path such as {@code /dev/stdout} leads to, if any. */
  Optional<OutputStream> streamAt(Path file) {
    if (isSameFile(file, STDOUT)) {
      return Optional.of(out);
    }
    return isSameFile(file, STDERR) ? Optional.of(err) : Optional.empty();
  }

  /** Waits until all earlier output is written. */
  void drain() throws InterruptedException {
    out.emptied().await();
    err.emptied().await();
  }

  void drainUninterruptibly() {
    Uninterruptibles.awaitUninterruptibly(out.emptied());
    Uninterruptibles.awaitUninterruptibly(err.emptied());
  }

  /** One of the two streams. Its writer flushes after each write. */
  final class Queued extends OutputStream {
    private final WatchedOutput stream;
    private final Executor writer;
    private final Semaphore room = new Semaphore(MAX_BYTES);

    private Queued(WatchedOutput stream, Executor writer) {
      this.stream = stream;
      this.writer = writer;
    }

    @Override
    public void write(int b) {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      byte[] own = Arrays.copyOfRange(bytes, from, from + length);
      int reserved = reserve(Math.min(length, MAX_BYTES - OVERHEAD_BYTES) + OVERHEAD_BYTES);
      CountDownLatch done = new CountDownLatch(1);
      CountDownLatch earlier = newest.getAndSet(done);
      long latestNs = Time.SYSTEM.nanoTime() + ORDER_NS;
      writer.execute(
          () -> {
            // both streams may reach one terminal, for example through tee
            var unused =
                Uninterruptibles.awaitUninterruptibly(
                    earlier, latestNs - Time.SYSTEM.nanoTime(), TimeUnit.NANOSECONDS);
            stream.write(own, 0, length);
            stream.flush();
            room.release(reserved);
            done.countDown();
          });
    }

    /** An interrupted command exceeds the limit instead of waiting, because it must clean up. */
    private int reserve(int bytes) {
      try {
        room.acquire(bytes);
        return bytes;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return 0;
      }
    }

    /** Whether the reader has stopped, or is much slower than the command. */
    boolean isBehind() {
      return MAX_BYTES - room.availablePermits() > BEHIND_BYTES;
    }

    /** See {@link WatchedOutput#lost}. Covers only what is written, and waits for a write. */
    Optional<String> lost() {
      return stream.lost();
    }

    private CountDownLatch emptied() {
      CountDownLatch reached = new CountDownLatch(1);
      writer.execute(reached::countDown);
      return reached;
    }
  }
}
