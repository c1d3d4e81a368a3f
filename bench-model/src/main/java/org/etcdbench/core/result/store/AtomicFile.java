package org.etcdbench.core.result.store;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Replaces files atomically. Readers see the old or the new content, even after a crash. */
public final class AtomicFile {
  /** Suffix of files that are still being written. */
  static final String PARTIAL_SUFFIX = ".partial";

  private AtomicFile() {}

  /** Returns the temporary file for a target, in the same directory. */
  static Path partial(Path target) {
    return target.resolveSibling(target.getFileName() + PARTIAL_SUFFIX);
  }

  /**
   * Writes and syncs the {@link #partial} file, then renames it to the target. Not safe for
   * concurrent writers. The target is unchanged on failure.
   */
  static void write(Path target, byte[] content) throws IOException {
    write(target, partial(target), content);
  }

  /**
   * Replaces a file, creating its directory if needed. Safe for concurrent processes: each uses its
   * own temporary file, and the last to finish wins. The target is unchanged on failure.
   */
  public static void replace(Path target, byte[] content) throws IOException {
    Path partial;
    try {
      Files.createDirectories(target.toAbsolutePath().resolveSibling(""));
      partial = createUniquePartial(target);
    } catch (IOException e) {
      throw IoErrors.describe("write", target, e);
    }
    write(target, partial, content);
  }

  /** Claims the first unused temporary name; file creation is atomic across processes. */
  private static Path createUniquePartial(Path target) throws IOException {
    for (int number = 1; ; number++) {
      Path partial = target.resolveSibling(target.getFileName() + "." + number + PARTIAL_SUFFIX);
      try {
        return Files.createFile(partial);
      } catch (FileAlreadyExistsException e) {
        // In use by another process, or left behind by a killed one. Try the next name.
      }
    }
  }

  private static void write(Path target, Path partial, byte[] content) throws IOException {
    try {
      writeAndSync(partial, content);
      move(partial, target);
    } catch (IOException e) {
      IOException described = IoErrors.describe("write", target, e);
      deleteQuietly(partial, described);
      throw described;
    }
  }

  /** Atomically renames a synced file, replacing the target. */
  static void move(Path partial, Path target) throws IOException {
    Files.move(
        partial, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    syncDirectory(target.resolveSibling(""));
  }

  /** Uses a stream, because an interrupt (Ctrl-C) would close a channel and lose the result. */
  private static void writeAndSync(Path file, byte[] content) throws IOException {
    try (FileOutputStream out = new FileOutputStream(file.toFile())) {
      out.write(content);
      out.getFD().sync();
    }
  }

  /** Makes the move itself survive a power cut, where the platform can sync a directory. */
  static void syncDirectory(Path directory) {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    } catch (IOException e) {
      // Some platforms cannot open directories. The file is complete regardless.
    }
  }

  private static void deleteQuietly(Path file, IOException reason) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      reason.addSuppressed(e);
    }
  }
}
