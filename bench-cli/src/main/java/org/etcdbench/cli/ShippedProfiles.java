package org.etcdbench.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Tells the profiles that come with etcd-bench from those that somebody has changed. */
final class ShippedProfiles {
  /** Of profiles. */
  static final String EXTENSION = ".yaml";

  /** The checksum of each, without comments and blank lines: those may change. */
  private static final Map<String, String> CHECKSUMS =
      Map.ofEntries(
          Map.entry("check-perf", "e3d3c73f"),
          Map.entry("cluster-size", "96221e6a"),
          Map.entry("failures", "fa88b2ab"),
          Map.entry("kubernetes", "e4ad4cd8"),
          Map.entry("locks", "64a65ac1"),
          Map.entry("watch", "6b39f0b"),
          Map.entry("observe", "19a6600b"),
          Map.entry("open-load", "271294cf"),
          Map.entry("quick", "22e0d53d"),
          Map.entry("scale-out", "b2046b93"),
          Map.entry("zones", "5b923680"));

  private final Path directory;

  /**
   * The profiles of an installation.
   *
   * @param home where etcd-bench is installed
   */
  ShippedProfiles(Path home) {
    this.directory = home.resolve("profiles");
  }

  /** The file of the shipped profile with this name, whether there is one or not. */
  Path file(String name) {
    return directory.resolve(name + EXTENSION);
  }

  /**
   * The file that a profile's name means: a plain name that is no file is one of the profiles that
   * come with us, or lacks its end.
   *
   * @throws UsageException naming the built-in profiles, if there is none
   */
  Path find(Path profile) {
    if (Files.exists(profile)) {
      return profile;
    }
    Path shipped = file(profile.toString());
    Path own = profile.resolveSibling(profile.getFileName() + EXTENSION);
    if (profile.getNameCount() == 1 && Files.exists(shipped)) {
      return shipped;
    }
    if (Files.exists(own)) {
      return own;
    }
    throw new UsageException(
        "No profile or file \"" + profile + "\". Built-in: " + String.join(", ", names()));
  }

  /** The names of all, in their order. */
  List<String> names() {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(EXTENSION))
          .map(name -> name.substring(0, name.length() - EXTENSION.length()))
          .sorted()
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Whether this is the file of a shipped profile, and says what it said when it came. */
  boolean isUnchanged(Path file) {
    try {
      for (Map.Entry<String, String> shipped : CHECKSUMS.entrySet()) {
        Path own = file(shipped.getKey());
        if (Files.exists(own) && Files.exists(file) && Files.isSameFile(own, file)) {
          return checksum(Files.readString(file)).equals(shipped.getValue());
        }
      }
      return false;
    } catch (IOException e) {
      // whoever reads it as a profile says what is wrong with it
      return false;
    }
  }

  /** Of what a profile says, without comments, blank lines and the kind of line ends. */
  static String checksum(String text) {
    String said =
        text.lines()
            .map(line -> line.replaceFirst("(^|\\s)#.*", "").stripTrailing())
            .filter(line -> !line.isEmpty())
            .collect(Collectors.joining("\n"));
    CRC32 crc = new CRC32();
    crc.update(said.getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(crc.getValue());
  }
}
