package org.etcdbench.core.result.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The {@code latest} symlink in a results folder, which lets scripts find the newest result. */
public final class LatestLink {
  public static final String NAME = "latest";

  private LatestLink() {}

  /**
   * Atomically points the link at a result directory.
   *
   * @return false if the link cannot be created, or another file has its name
   */
  public static boolean pointTo(Path result) {
    Path link = result.resolveSibling(NAME);
    if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(link)) {
      return false;
    }
    Path next = result.resolveSibling("." + NAME + "-" + result.getFileName());
    try {
      Files.deleteIfExists(next);
      Files.createSymbolicLink(next, result.getFileName());
      Files.move(next, link, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /** Returns whether the path is a {@code latest} link rather than a result directory. */
  public static boolean is(Path path) {
    return path.endsWith(NAME) && Files.isSymbolicLink(path);
  }
}
