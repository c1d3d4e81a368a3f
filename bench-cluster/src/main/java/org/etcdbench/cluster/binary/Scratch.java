package org.etcdbench.cluster.binary;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A private temporary directory that is deleted recursively when closed. */
final class Scratch implements AutoCloseable {
  private final Path directory;

  private Scratch(Path directory) {
    this.directory = directory;
  }

  /** Creates a directory in the system's temporary directory. */
  static Scratch temporary() throws IOException {
    return new Scratch(Files.createTempDirectory("etcd-bench-"));
  }

  /** Creates a hidden directory in the parent, and thus on the same file system. */
  static Scratch inside(Path parent) throws IOException {
    Files.createDirectories(parent);
    return new Scratch(Files.createTempDirectory(parent, ".unpacking-"));
  }

  Path path() {
    return directory;
  }

  @Override
  public void close() {
    try {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException leftover) {
      // leftovers are harmless, and throwing would mask the real outcome
      directory.toFile().deleteOnExit();
    }
  }
}
