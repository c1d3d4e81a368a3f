package org.etcdbench.cli.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.TreeSet;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.core.util.ProfileTexts;

/** Locates built-in profiles and detects whether they were modified. */
public final class ShippedProfiles {
  static final String EXTENSION = ".yaml";

  private final Path directory;

  /** Uses the profiles under the installation directory {@code home}. */
  public ShippedProfiles(Path home) {
    this.directory = home.resolve("profiles");
  }

  /** Returns the installed path for a profile name. The file may not exist. */
  Path file(String name) {
    return directory.resolve(name + EXTENSION);
  }

  /**
   * Resolves a profile argument: an existing path, a built-in name or a path without extension.
   *
   * @throws UsageException listing the built-in profiles, if nothing matches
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

  /** The built-in profile names, for shell completion. */
  public static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return BuiltInProfiles.names().iterator();
    }
  }

  public boolean isUnchanged(Path file) {
    String name = String.valueOf(file.getFileName()).replace(EXTENSION, "");
    Optional<Path> builtIn = BuiltInProfiles.file(name);
    try {
      return builtIn.isPresent()
          && (builtIn.get().equals(file)
              || (Files.isSameFile(file(name), file)
                  && ProfileTexts.haveSameSettings(
                      Files.readString(file), Files.readString(builtIn.get()))));
    } catch (IOException e) {
      // the profile reader reports this error later
      return false;
    }
  }
}
