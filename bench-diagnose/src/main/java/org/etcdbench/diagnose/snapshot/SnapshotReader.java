package org.etcdbench.diagnose.snapshot;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.etcdbench.cluster.bolt.BoltFile;
import org.etcdbench.cluster.bolt.DamagedFileException;
import org.etcdbench.diagnose.rules.Snapshot;

/** Reads a file from {@code etcdctl snapshot save}, or a copy of {@code member/snap/db}. */
public final class SnapshotReader {
  /** A snapshot ends with the SHA-256 of its pages. */
  private static final int CHECKSUM_BYTES = 32;

  private static final int BUFFER_BYTES = 256 << 10;

  /**
   * A {@link CountTable} takes up to 28 bytes for each ID, and the rest of the program needs some
   * too.
   */
  private static final int HEAP_BYTES_PER_KEY = 40;

  private static final String CHANGED =
      "it changed while it was read; stop the member first, or use etcdctl snapshot save";

  /** Hashing takes several times as long as all the rest, so larger files skip it by default. */
  private static final long USUALLY_HASHED_BYTES = 512L << 20;

  private final long maxRemembered;
  private final long maxHashedBytes;

  /**
   * Creates a reader.
   *
   * @param heapBytes files are refused if their keys do not fit in a heap of this size
   * @param maxHashedBytes the checksum of a larger file is not verified
   */
  public SnapshotReader(long heapBytes, long maxHashedBytes) {
    this.maxRemembered = heapBytes / HEAP_BYTES_PER_KEY;
    this.maxHashedBytes = maxHashedBytes;
  }

  /** A reader for this process, which verifies the checksums of all files or only of small ones. */
  public static SnapshotReader verifying(boolean all) {
    return new SnapshotReader(
        Runtime.getRuntime().maxMemory(), all ? Long.MAX_VALUE : USUALLY_HASHED_BYTES);
  }

  /**
   * Reads the file without changing or locking it.
   *
   * @return empty for the bbolt database of another program
   * @throws DamagedFileException if it is truncated or damaged
   */
  public Optional<Snapshot> read(String name, Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      BoltFile file = new BoltFile(channel);
      long fileBytes = channel.size();
      Snapshot.Checksum checksum = checksum(fileBytes, file.pageBytes());
      // a snapshot is saved with two valid meta pages, so its checksum cannot match
      if (file.hasDamagedMeta() && checksum != Snapshot.Checksum.ABSENT) {
        throw new DamagedFileException("one of its meta pages is invalid");
      }
      // after an error, closing the channel ends the hashing
      CompletableFuture<Boolean> intact =
          CompletableFuture.supplyAsync(
              () -> checksum != Snapshot.Checksum.VERIFIED || matchesChecksum(channel));
      Optional<Snapshot> snapshot = readUnchanged(file, name, fileBytes, checksum);
      if (!intact.join()) {
        throw new DamagedFileException("its SHA-256 checksum does not match");
      }
      return snapshot;
    } catch (CompletionException | InternalError e) {
      // the JVM reports an unreadable page of a mapped file as an InternalError
      throw new IOException("it was shortened while it was read, or its disk failed", e);
    }
  }

  private Snapshot.Checksum checksum(long fileBytes, int pageBytes) throws DamagedFileException {
    if (fileBytes % pageBytes == 0) {
      return Snapshot.Checksum.ABSENT;
    }
    if (fileBytes % pageBytes != CHECKSUM_BYTES) {
      throw new DamagedFileException("it ends with neither a whole page nor a checksum");
    }
    return fileBytes > maxHashedBytes ? Snapshot.Checksum.SKIPPED : Snapshot.Checksum.VERIFIED;
  }

  /** A running member reuses pages, which would look like damage. */
  private Optional<Snapshot> readUnchanged(
      BoltFile file, String name, long fileBytes, Snapshot.Checksum checksum) throws IOException {
    Optional<Snapshot> snapshot;
    try {
      snapshot = new EtcdBuckets(file, maxRemembered).read(name, fileBytes, checksum);
    } catch (DamagedFileException e) {
      throw file.hasChanged() ? new IOException(CHANGED, e) : e;
    }
    if (file.hasChanged()) {
      throw new IOException(CHANGED);
    }
    return snapshot;
  }

  private static boolean matchesChecksum(FileChannel channel) {
    try {
      InputStream in = Channels.newInputStream(channel);
      InputStream pages = ByteStreams.limit(in, channel.size() - CHECKSUM_BYTES);
      Hasher hasher = Hashing.sha256().newHasher();
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int bytes = pages.read(buffer); bytes >= 0; bytes = pages.read(buffer)) {
        hasher.putBytes(buffer, 0, bytes);
      }
      return Arrays.equals(hasher.hash().asBytes(), in.readNBytes(CHECKSUM_BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
