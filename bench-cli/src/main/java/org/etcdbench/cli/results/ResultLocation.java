package org.etcdbench.cli.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.core.result.derived.SavedFiles;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;

/**
 * The location of a saved result.
 *
 * @param file the {@code run.json} file, which may have been renamed
 */
public record ResultLocation(Path file, Path directory) {

  /** Accepts a result directory or one of its files. */
  public static ResultLocation of(Path path) {
    Path absolute = SavedFiles.runJsonFor(path.toAbsolutePath().normalize());
    boolean isDirectory = Files.isDirectory(absolute);
    Path directory = resolveLatest(isDirectory ? absolute : absolute.resolveSibling(""));
    return new ResultLocation(
        directory.resolve(
            isDirectory ? ResultStore.RUN_JSON : String.valueOf(absolute.getFileName())),
        directory);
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
