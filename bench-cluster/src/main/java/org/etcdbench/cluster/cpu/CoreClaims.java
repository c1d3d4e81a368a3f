package org.etcdbench.cluster.cpu;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cores that the etcd-bench jobs of all users have claimed. A claim is a shared lock on one
 * byte of an empty file, so the kernel drops it when its process ends. The file is never read or
 * written, so it cannot be used to block a job or change its method. Thread-safe.
 *
 * <p>Closing any descriptor of a file drops all of the process's locks on it, so a process must
 * have only one instance for a file.
 */
final class CoreClaims {
  /**
   * Unlike {@code /tmp}, this directory is the same for all services, and is not cleaned by age.
   */
  static final CoreClaims HERE = new CoreClaims(Path.of("/dev/shm/etcd-bench-cores.lock"));

  private static final Logger log = LoggerFactory.getLogger(CoreClaims.class);

  /** The byte that a job locks while it looks at the claims and adds its own. */
  private static final long TURN_BYTE = 0;

  private static final Duration TURN_POLL = Duration.ofMillis(5);

  /** A turn takes milliseconds, unless its process was stopped. */
  private static final Duration TURN_LIMIT = Duration.ofSeconds(2);

  /** The purpose of a claim, from the best to share to the worst. */
  enum Use {
    NONE,
    GENERATOR,
    MEMBERS
  }

  private final Path file;
  private final Multiset<Long> ownBytes = HashMultiset.create();
  private final Map<Long, FileLock> locks = new HashMap<>();
  private @Nullable FileChannel channel;
  private boolean warned;

  CoreClaims(Path file) {
    this.file = file;
  }

  /** Runs a step that calls {@link #use} or {@link #claim}, while no other job does. */
  synchronized <T> T inTurn(Time time, Supplier<T> step) throws InterruptedException {
    Optional<FileLock> turn = Optional.empty();
    try {
      open();
      long startNs = time.nanoTime();
      turn = lock(TURN_BYTE, false);
      while (channel != null
          && turn.isEmpty()
          && time.nanoTime() - startNs < TURN_LIMIT.toNanos()) {
        time.sleep(TURN_POLL);
        turn = lock(TURN_BYTE, false);
      }
      return step.get();
    } finally {
      turn.ifPresent(this::unlock);
      closeIfUnused();
    }
  }

  /** The strongest claim on a core, by this process or another. */
  synchronized Use use(List<Integer> core) {
    if (isClaimed(byteOf(core, Use.MEMBERS))) {
      return Use.MEMBERS;
    }
    return isClaimed(byteOf(core, Use.GENERATOR)) ? Use.GENERATOR : Use.NONE;
  }

  /** Claims a core, even if others have. */
  synchronized void claim(List<Integer> core, Use use) {
    long position = byteOf(core, use);
    if (ownBytes.add(position, 1) == 0) {
      lock(position, true).ifPresent(lock -> locks.put(position, lock));
    }
  }

  /** Ends one {@link #claim}. */
  synchronized void release(List<Integer> core, Use use) {
    long position = byteOf(core, use);
    if (ownBytes.remove(position, 1) == 1) {
      Optional.ofNullable(locks.remove(position)).ifPresent(this::unlock);
    }
    closeIfUnused();
  }

  /** Jobs of other versions read these positions, so they must not change. */
  private static long byteOf(List<Integer> core, Use use) {
    return 2L * core.get(0) + (use == Use.MEMBERS ? 1 : 2);
  }

  private boolean isClaimed(long position) {
    if (ownBytes.contains(position)) {
      return true;
    }
    Optional<FileLock> trial = lock(position, false);
    trial.ifPresent(this::unlock);
    return trial.isEmpty() && channel != null;
  }

  /** Empty if another job is in the way, or if the file is unusable. */
  private Optional<FileLock> lock(long position, boolean shared) {
    try {
      return Optional.ofNullable(channel == null ? null : channel.tryLock(position, 1, shared));
    } catch (OverlappingFileLockException e) {
      // the library was loaded twice
      return Optional.empty();
    } catch (IOException e) {
      warn(e);
      close();
      return Optional.empty();
    }
  }

  private void unlock(FileLock lock) {
    try {
      lock.release();
    } catch (IOException e) {
      log.debug("cannot unlock {}", file, e);
    }
  }

  private void open() {
    if (channel != null) {
      return;
    }
    try {
      if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        create();
      }
      // fs.protected_regular forbids CREATE on another user's file
      channel =
          FileChannel.open(
              file, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    } catch (IOException e) {
      warn(e);
    }
  }

  /** The file gets its name last, so that other users never find it without permissions. */
  private void create() throws IOException {
    Path draft = Files.createTempFile(file.resolveSibling(""), "etcd-bench-", ".new");
    try {
      Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-rw-rw-"));
      Files.createLink(file, draft);
    } catch (FileAlreadyExistsException e) {
      log.debug("another job has created {}", file, e);
    } finally {
      Files.delete(draft);
    }
  }

  private void warn(IOException cause) {
    if (!warned) {
      log.warn("cannot lock {}, so other jobs may take the same cores: {}", file, cause.toString());
    }
    warned = true;
  }

  private void closeIfUnused() {
    if (ownBytes.isEmpty()) {
      close();
    }
  }

  private void close() {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      log.debug("cannot close {}", file, e);
    }
    channel = null;
  }
}
