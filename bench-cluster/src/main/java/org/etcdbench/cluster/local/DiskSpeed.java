package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out in under a second whether a disk can keep many members busy at the same time. */
final class DiskSpeed {

  private static final Logger log = LoggerFactory.getLogger(DiskSpeed.class);

  /** As many as the members of 3 and 7. One writer would miss a limit on operations per second. */
  private static final int WRITERS = 10;

  private static final int SYNCS_EACH = 40;

  /** With 100 clients, a write then waits much longer for the shared CPU than for the disk. */
  private static final Duration MAX_MEAN_SYNC = Duration.ofMillis(10);

  /** About the size of a WAL entry. It is not zeros, which some disks skip. */
  private static final byte[] ENTRY = "entry".repeat(460).getBytes(StandardCharsets.US_ASCII);

  private DiskSpeed() {}

  /** False if the directory cannot be written, which the members then report. */
  static boolean isSlow(Path directory, Time time) throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
    try {
      Callable<Boolean> writer = () -> finishesInTime(directory, time);
      int late = 0;
      for (Future<Boolean> inTime : threads.invokeAll(Collections.nCopies(WRITERS, writer))) {
        late += inTime.get() ? 0 : 1;
      }
      return 2 * late > WRITERS;
    } catch (ExecutionException e) {
      log.debug("cannot time the syncs in {}", directory, e);
      return false;
    } finally {
      threads.shutdownNow();
    }
  }

  private static boolean finishesInTime(Path directory, Time time) throws IOException {
    Path path = Files.createTempFile(directory, "sync-", ".tmp");
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
      long startNs = time.nanoTime();
      for (int sync = 0; sync < SYNCS_EACH; sync++) {
        file.write(ByteBuffer.wrap(ENTRY));
        file.force(false);
        if (time.nanoTime() - startNs > SYNCS_EACH * MAX_MEAN_SYNC.toNanos()) {
          return false;
        }
      }
      return true;
    }
  }
}
