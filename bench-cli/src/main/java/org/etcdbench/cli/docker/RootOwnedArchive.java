package org.etcdbench.cli.docker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Builds a tar archive of files that only root can read. */
final class RootOwnedArchive {
  private static final int OWNER_ONLY = 0100600;

  private RootOwnedArchive() {}

  /**
   * Returns an archive to extract at the container's root.
   *
   * @param directory the destination in the container; the engine creates it if needed
   */
  static InputStream tar(Path directory, List<Path> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      for (Path file : files) {
        byte[] content = Files.readAllBytes(file);
        Path target = directory.resolve(String.valueOf(file.getFileName()));
        TarArchiveEntry entry = new TarArchiveEntry(target.toString());
        entry.setIds(0, 0);
        entry.setNames("", "");
        entry.setMode(OWNER_ONLY);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
      }
    }
    return new ByteArrayInputStream(bytes.toByteArray());
  }
}
