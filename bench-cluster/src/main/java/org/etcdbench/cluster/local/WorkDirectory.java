package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A per-process directory that holds member data or marks resource ownership. It stays locked while
 * the process lives, and later invocations delete unlocked ones.
 */
public final class WorkDirectory implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(WorkDirectory.class);
  private static final String PREFIX = "etcd-bench-run-";
  private static final String LOCK = ".etcd-bench.lock";

  /**
   * This process's directories, which must not be probed: POSIX releases a process's locks on a
   * file when it closes any descriptor for that file.
   */
  private static final Set<Path> HELD_BY_THIS_PROCESS = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final FileChannel lockFile;

  private WorkDirectory(Path path, FileChannel lockFile) {
    this.path = path;
    this.lockFile = lockFile;
  }

  /** Removes external resources left by a killed process. */
  public interface Estate {

    /**
     * Removes the resources of an abandoned directory's owner.
     *
     * @param directory the real path of the abandoned directory
     * @throws IOException if resources remain; the directory is then kept for a later attempt
     */
    void remove(Path directory) throws IOException;

    /** For owners with no resources outside their directory. */
    Estate NOTHING = directory -> {};
  }

  /** Removes abandoned directories under the root, then creates a new one. */
  static WorkDirectory create(Path root) throws IOException {
    return create(root, Estate.NOTHING);
  }

  /**
   * Removes abandoned directories and their external resources, then creates a new one.
   *
   * @param anyRoot the parent directory; created if missing
   */
  public static synchronized WorkDirectory create(Path anyRoot, Estate estate) throws IOException {
    Path root = Files.createDirectories(anyRoot).toRealPath();
    Path gate = root.resolve(LOCK);
    // lock the root, so that a new, still unlocked directory is not mistaken for abandoned
    try (FileChannel channel = open(gate);
        FileLock held = channel.lock()) {
      log.debug("holding {}", held);
      removeAbandoned(root, estate);
      Path path = Files.createTempDirectory(root, PREFIX);
      FileChannel lockFile = open(path.resolve(LOCK));
      if (lockFile.tryLock() == null) {
        throw new IOException("another process holds the lock on " + path);
      }
      HELD_BY_THIS_PROCESS.add(path);
      return new WorkDirectory(path, lockFile);
    }
  }

  private static FileChannel open(Path file) throws IOException {
    return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private static void removeAbandoned(Path root, Estate estate) throws IOException {
    List<Path> directories;
    try (Stream<Path> children = Files.list(root)) {
      directories =
          children.filter(path -> path.getFileName().toString().startsWith(PREFIX)).toList();
    }
    for (Path directory : directories) {
      if (!HELD_BY_THIS_PROCESS.contains(directory) && abandoned(directory)) {
        remove(directory, estate);
      }
    }
  }

  private static void remove(Path directory, Estate estate) throws IOException {
    try {
      estate.remove(directory);
    } catch (IOException e) {
      log.warn("cannot remove all resources that belong to {}: {}", directory, e.getMessage());
      return;
    }
    delete(directory);
  }

  /** Requires an unlocked lock file, because the root may contain unrelated directories. */
  private static boolean abandoned(Path directory) {
    try (FileChannel channel = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock()) {
      return lock != null;
    } catch (IOException e) {
      log.debug("cannot lock {}, so it is not removed", directory, e);
      return false;
    }
  }

  /** The directory's real path. */
  public Path path() {
    return path;
  }

  /** Deletes a directory recursively, ignoring missing files. */
  public static void delete(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path dir, @Nullable IOException e)
              throws IOException {
            Files.deleteIfExists(dir);
            return FileVisitResult.CONTINUE;
          }
        });
  }

  @Override
  public void close() {
    try {
      delete(path);
      lockFile.close();
      HELD_BY_THIS_PROCESS.remove(path);
    } catch (IOException e) {
      // a later invocation will remove the directory
      log.warn("cannot remove {}: {}", path, e.getMessage());
    }
  }
}
