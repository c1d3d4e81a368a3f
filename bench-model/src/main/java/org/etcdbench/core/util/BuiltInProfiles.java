package org.etcdbench.core.util;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The profiles bundled in the etcd-bench jar. */
public final class BuiltInProfiles {
  private static final List<String> NAMES =
      List.of(
          "quick",
          "cluster-size",
          "regression",
          "open-load",
          "kubernetes",
          "check-perf",
          "watch",
          "locks",
          "zones",
          "writes",
          "slow-members",
          "storage",
          "scale-out",
          "failures",
          "observe");

  /**
   * The default rate of a built-in profile on an existing cluster, in each test, over all
   * connections. A healthy cluster sustains hundreds of times as many.
   */
  public static final int GENTLE_REQUESTS_PER_SEC = 50;

  private BuiltInProfiles() {}

  /** Returns the profile names, with the introductory profiles first. */
  public static List<String> names() {
    return NAMES;
  }

  /** Returns a profile's text, including comments; empty for an unknown name. */
  public static Optional<String> text(String name) {
    if (!NAMES.contains(name)) {
      return Optional.empty();
    }
    try (InputStream in = BuiltInProfiles.class.getResourceAsStream("built-in/" + name + ".yaml")) {
      return Optional.of(
          new String(
              Objects.requireNonNull(in, name + ".yaml is not in the jar").readAllBytes(),
              StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a profile's path. For a path inside a jar, the jar's file system stays open. */
  public static synchronized Optional<Path> file(String name) {
    if (!NAMES.contains(name)) {
      return Optional.empty();
    }
    URI place =
        URI.create(String.valueOf(BuiltInProfiles.class.getResource("built-in/" + name + ".yaml")));
    try {
      return Optional.of(Path.of(place));
    } catch (FileSystemNotFoundException notOpenYet) {
      try {
        return Optional.of(FileSystems.newFileSystem(place, Map.of()).provider().getPath(place));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
