package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.etcdbench.cluster.ClusterException;

/**
 * The database that the members of a new cluster start from.
 *
 * @param grows whether members will be added later
 */
public record Restore(Path database, long bytes, boolean grows) {
  /** Assumes a slow disk and a busy CPU. A member reads its whole database to rebuild its index. */
  private static final long SLOWEST_BYTES_PER_SEC = 5_000_000;

  private static final int BUFFER_BYTES = 1 << 20;

  /** Reads the size of the file. */
  public static Restore of(Path database, boolean grows) throws ClusterException {
    try {
      return new Restore(database, Files.size(database), grows);
    } catch (IOException e) {
      throw new ClusterException("cannot read " + database + ": " + LocalClusters.describe(e), e);
    }
  }

  /**
   * Arguments for the members' first start, after which they must be restarted if there are any.
   *
   * <p>The restored keys are not in the raft log, so a new member must get a snapshot instead of
   * the log. Any raft snapshot drops the log's first entry, which forces that.
   */
  public List<String> bootstrapArgs() {
    return grows ? List.of("--snapshot-count=1") : List.of();
  }

  /** Returns the extra time allowed for copying or loading the database. */
  public Duration patience() {
    return Duration.ofSeconds(bytes / SLOWEST_BYTES_PER_SEC);
  }

  /** Copies the database into the data directory of a member on this machine. */
  void copyTo(Path dataDirectory) throws IOException {
    // etcd objects to a data directory that others can read
    Path snap =
        Files.createDirectories(
            dataDirectory.resolve("member/snap"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    try (FileChannel from = FileChannel.open(database);
        FileChannel to =
            FileChannel.open(
                snap.resolve("db"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      // transferTo may clone the file on XFS and btrfs, where each first write to a page costs more
      ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
      while (to.position() < bytes) {
        if (from.read(buffer.clear(), to.position()) < 0) {
          throw new IOException(database + " is shorter than " + bytes + " bytes");
        }
        to.write(buffer.flip());
      }
    }
  }
}
