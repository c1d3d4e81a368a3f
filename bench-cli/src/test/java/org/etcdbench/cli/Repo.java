package org.etcdbench.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.store.LatestLink;

/** The checked-out repository that the tests run in. */
public final class Repo {
  private Repo() {}

  /** Returns the nearest ancestor directory that contains the launcher. */
  public static Path root() {
    Path start = Path.of("").toAbsolutePath();
    for (Path path = start; path != null; path = path.getParent()) {
      if (Files.isRegularFile(path.resolve("etcd-bench"))) {
        return path;
      }
    }
    throw new IllegalStateException("no etcd-bench above " + start);
  }

  /** Lists a directory in order, without the {@code latest} link; empty if it does not exist. */
  public static List<Path> list(Path directory) {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> children = Files.list(directory)) {
      return children.filter(path -> !LatestLink.is(path)).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the sorted file names in a directory. */
  static List<String> names(Path directory) {
    return list(directory).stream().map(path -> path.getFileName().toString()).toList();
  }
}
