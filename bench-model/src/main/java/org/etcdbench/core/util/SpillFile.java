package org.etcdbench.core.util;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file for data that would otherwise fill the heap. It is created by the first write,
 * and has no name after that. The system therefore frees it when nothing refers to it any more,
 * also if the process is killed. Thread-safe.
 */
public final class SpillFile {
  private final Path directory;

  /** Not a channel, because an interrupt (Ctrl-C) would close it and lose measurements. */
  private @Nullable RandomAccessFile file;

  private long lengthBytes;

  /** Creates nothing yet. */
  public SpillFile(Path directory) {
    this.directory = directory;
  }

  /** Appends the bytes without syncing, and returns their offset. */
  synchronized long append(byte[] bytes) throws IOException {
    RandomAccessFile open = open();
    long offset = lengthBytes;
    open.seek(offset);
    open.write(bytes);
    lengthBytes += bytes.length;
    return offset;
  }

  synchronized byte[] read(long offset, int length) throws IOException {
    byte[] bytes = new byte[length];
    RandomAccessFile open = open();
    open.seek(offset);
    open.readFully(bytes);
    return bytes;
  }

  private RandomAccessFile open() throws IOException {
    if (file == null) {
      File named = Files.createTempFile(directory, "seconds", ".partial").toFile();
      file = new RandomAccessFile(named, "rw");
      if (!named.delete()) {
        named.deleteOnExit();
      }
    }
    return file;
  }
}
