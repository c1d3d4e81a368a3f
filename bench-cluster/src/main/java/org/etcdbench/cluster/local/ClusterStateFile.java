package org.etcdbench.cluster.local;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;

/** The state file of a {@link StandingCluster}, readable only by its owner. */
final class ClusterStateFile implements AutoCloseable {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .addModule(new JavaTimeModule())
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .enable(SerializationFeature.INDENT_OUTPUT)
          // another etcd-bench version may have written more fields
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private final Path file;
  private final FileChannel lock;

  private ClusterStateFile(Path file, FileChannel lock) {
    this.file = file;
    this.lock = lock;
  }

  /**
   * Locks the named cluster's state file until closed.
   *
   * @throws ClusterException if another command holds it
   */
  static ClusterStateFile lock(Path directory, String name) throws ClusterException, IOException {
    Files.createDirectories(directory);
    FileChannel lock =
        FileChannel.open(
            directory.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (lock.tryLock() != null) {
        return new ClusterStateFile(path(directory, name), lock);
      }
    } catch (OverlappingFileLockException e) {
      // this process already holds the lock
    }
    lock.close();
    throw new ClusterException(
        "another command is currently starting or stopping the cluster " + name);
  }

  private static Path path(Path directory, String name) {
    return directory.resolve(name + ".json");
  }

  /** Reads the named cluster's state; empty if there is no state file. */
  static Optional<StandingCluster> read(Path directory, String name) throws IOException {
    Path file = path(directory, name);
    return Files.exists(file)
        ? Optional.of(MAPPER.readValue(file.toFile(), StandingCluster.class))
        : Optional.empty();
  }

  void write(StandingCluster cluster) throws IOException {
    // a temporary file is readable by its owner only
    Path written = Files.createTempFile(file.getParent(), ".new-", ".json");
    Files.write(written, MAPPER.writeValueAsBytes(cluster));
    Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
  }

  void delete() throws IOException {
    Files.deleteIfExists(file);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
