package org.etcdbench.cli.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.text.BuiltInProfiles;

/** Tells the profiles that come with etcd-bench from those that somebody has changed. */
public final class ShippedProfiles {
  /** Of profiles. */
  static final String EXTENSION = ".yaml";

  private final Path directory;

  /**
   * The profiles of an installation.
   *
   * @param home where etcd-bench is installed
   */
  public ShippedProfiles(Path home) {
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
  public Path find(Path profile) {
    boolean hidesBuiltIn =
        Files.isDirectory(profile) && BuiltInProfiles.names().contains(profile.toString());
    if (Files.exists(profile) && !hidesBuiltIn) {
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
    return BuiltInProfiles.file(profile.toString()).orElseThrow(() -> unknown(profile.toString()));
  }

  public static UsageException unknown(String profile) {
    return new UsageException(
        "No profile or file \""
            + profile
            + "\". Built-in: "
            + String.join(", ", new TreeSet<>(BuiltInProfiles.names())));
  }

  /** For shells to complete. */
  public static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return BuiltInProfiles.names().iterator();
    }
  }

  /** Whether this is the file of a shipped profile, and says what it said when it came. */
  public boolean isUnchanged(Path file) {
    String name = String.valueOf(file.getFileName()).replace(EXTENSION, "");
    Optional<Path> builtIn = BuiltInProfiles.file(name);
    try {
      return builtIn.isPresent()
          && (builtIn.get().equals(file)
              || (Files.isSameFile(file(name), file) && said(file).equals(said(builtIn.get()))));
    } catch (IOException e) {
      // whoever reads it as a profile says what is wrong with it
      return false;
    }
  }

  /** Without comments, blank lines and the kind of line ends. */
  private static List<String> said(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .map(line -> line.replaceFirst("(^|\\s)#.*", "").stripTrailing())
        .filter(line -> !line.isEmpty())
        .toList();
  }
}
