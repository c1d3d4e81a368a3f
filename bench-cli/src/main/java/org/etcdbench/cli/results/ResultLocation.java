package org.etcdbench.cli.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;

/**
 * The location of a saved result.
 *
 * @param file the {@code run.json} file, which may have been renamed
 */
record ResultLocation(Path file, Path directory) {

  /** Accepts a result directory or its {@code run.json}. */
  static ResultLocation of(Path path) {
    Path absolute = resolveLatest(path.toAbsolutePath().normalize());
    return Files.isDirectory(absolute)
        ? new ResultLocation(absolute.resolve(ResultStore.RUN_JSON), absolute)
        : new ResultLocation(absolute, absolute.resolveSibling(""));
  }

  /** Resolves the {@code latest} link, whose target changes with every run. */
  private static Path resolveLatest(Path path) {
    try {
      return LatestLink.is(path) ? path.toRealPath() : path;
    } catch (IOException e) {
      return path;
    }
  }

  /** Whether the file is named {@code run.json}, so that the directory identifies the result. */
  boolean hasStandardFileName() {
    return file.endsWith(ResultStore.RUN_JSON);
  }

  /** The directory name, which differs from the result ID if the directory was renamed. */
  String name() {
    return String.valueOf(directory.getFileName());
  }

  /** The parent of the result directory. */
  Path folder() {
    Path parent = directory.getParent();
    return parent == null ? directory : parent;
  }
}
