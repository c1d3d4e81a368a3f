package org.etcdbench.cluster.local;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.DatabaseImages;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps built databases between invocations, and deletes the least recently used ones above a
 * limit. A file that is in use has a hard link in this process's own directory, so deleting it from
 * the cache never disturbs a run.
 *
 * <p>bbolt has no checksums for data pages, so each file's name ends with a checksum of its
 * contents.
 */
public final class DatabaseCache implements DatabaseImages {
  private static final Logger log = LoggerFactory.getLogger(DatabaseCache.class);
  private static final String SUFFIX = ".db";
  private static final int NAME_CHARS = 24;

  private final Path root;
  private final long limitBytes;
  private final DatabaseBuilder builder;
  private final Consumer<String> warnings;
  private @Nullable WorkDirectory own;

  /** Creates a cache that warns about damaged files. */
  public DatabaseCache(
      Path root, long limitBytes, DatabaseBuilder builder, Consumer<String> warnings) {
    this.warnings = warnings;
    this.root = root;
    this.limitBytes = limitBytes;
    this.builder = builder;
  }

  @Override
  public synchronized Path get(String contents, long expectedBytes, Filler filler)
      throws ClusterException, InterruptedException {
    String hash = Hashing.sha256().hashString(contents, StandardCharsets.UTF_8).toString();
    String name = builder.etcd().version() + "-" + hash.substring(0, NAME_CHARS);
    try {
      if (own == null) {
        own = WorkDirectory.create(root);
      }
      Path held = own.path().resolve(name + SUFFIX);
      if (!Files.exists(held)) {
        if (!take(name, held)) {
          builder.build(held, own.path().resolve("build"), expectedBytes, filler);
          publish(name, held);
        }
        Files.setLastModifiedTime(held, FileTime.from(builder.time().now()));
        evict(root, limitBytes);
      }
      return held;
    } catch (IOException e) {
      throw new ClusterException(
          "cannot build a database in "
              + root
              + ": "
              + LocalClusters.describe(e)
              + "; choose another directory with ETCD_BENCH_CACHE, or fill the members through etcd's API with ETCD_BENCH_DB_CACHE=off",
          e);
    }
  }

  private boolean take(String name, Path held) throws IOException {
    for (Path cached : filesOf(name)) {
      try {
        Files.createLink(held, cached);
      } catch (NoSuchFileException e) {
        // another process has just evicted it
        continue;
      }
      if (cached.equals(pathWithChecksum(name, held))) {
        return true;
      }
      warnings.accept(
          "the cached database " + cached + " is damaged (checksum mismatch); rebuilding it");
      Files.delete(held);
      Files.deleteIfExists(cached);
    }
    return false;
  }

  private List<Path> filesOf(String name) throws IOException {
    try (Stream<Path> files = Files.list(root)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).startsWith(name + "-"))
          .toList();
    }
  }

  private Path pathWithChecksum(String name, Path database) throws IOException {
    return root.resolve(
        name + "-" + MoreFiles.asByteSource(database).hash(Hashing.crc32()) + SUFFIX);
  }

  private void publish(String name, Path held) throws IOException {
    Path cached = pathWithChecksum(name, held);
    try {
      if (filesOf(name).isEmpty()) {
        Files.createLink(cached, held);
      }
    } catch (FileAlreadyExistsException e) {
      log.debug("another process has built {} meanwhile", cached, e);
    }
  }

  /** Keeps the most recently used files that fit. */
  static void evict(Path root, long limitBytes) throws IOException {
    // unlike Files, File reports 0 for a file that another process has just deleted
    record Entry(Path path, long usedAtMs, long bytes) {}
    List<Entry> newestFirst;
    try (Stream<Path> files = Files.list(root)) {
      newestFirst =
          files
              .filter(file -> file.toString().endsWith(SUFFIX))
              .map(file -> new Entry(file, file.toFile().lastModified(), file.toFile().length()))
              .sorted(Comparator.comparingLong(Entry::usedAtMs).reversed())
              .toList();
    }
    long keptBytes = 0;
    for (Entry entry : newestFirst) {
      if (keptBytes + entry.bytes() <= limitBytes) {
        keptBytes += entry.bytes();
      } else {
        Files.deleteIfExists(entry.path());
      }
    }
  }

  @Override
  public synchronized void close() {
    if (own != null) {
      own.close();
    }
  }
}
