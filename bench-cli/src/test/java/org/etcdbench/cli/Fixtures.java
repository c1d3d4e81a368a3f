package org.etcdbench.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** Unpacks the compressed files among the test resources. */
final class Fixtures {
  private Fixtures() {}

  /** Writes the content of the resource {@code NAME.gz} to a file. */
  static Path unpack(String name, Path file) throws IOException {
    Files.createDirectories(file.resolveSibling(""));
    try (InputStream in = new GZIPInputStream(Files.newInputStream(packed(name)))) {
      return Files.write(file, in.readAllBytes());
    }
  }

  static Path packed(String name) {
    return Repo.root().resolve("bench-cli/src/test/resources/" + name + ".gz");
  }

  /** One of the databases that {@link DiagnoseSnapshotTest} describes. */
  static String snapshot(String name, Path directory) throws IOException {
    return unpack("snapshots/" + name, directory.resolve(name)).toString();
  }
}
