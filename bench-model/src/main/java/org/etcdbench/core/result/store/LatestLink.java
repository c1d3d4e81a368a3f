package org.etcdbench.core.result.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Pattern;

/** The {@code latest} symlink in a results folder, which lets scripts find the newest result. */
public final class LatestLink {
  public static final String NAME = "latest";

  private static final Pattern RESULT_ID = Pattern.compile("\\d{8}T\\d{6}Z-[^/]+");

  private LatestLink() {}

  /**
   * Atomically points the link at a result directory.
   *
   * @return false if the link cannot be created, or its name is taken by anything but a link to a
   *     result
   */
  public static boolean pointTo(Path result) {
    Path link = result.resolveSibling(NAME);
    if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !namesResult(link)) {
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

  /** Whether this is a link to a result, which may since have been renamed, emptied or deleted. */
  private static boolean namesResult(Path link) {
    try {
      return RESULT_ID.matcher(Files.readSymbolicLink(link).toString()).matches()
          || Files.notExists(link)
          || Files.exists(link.resolve(ResultStore.RUN_JSON));
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /** Returns whether the path is a {@code latest} link rather than a result directory. */
  public static boolean is(Path path) {
    return path.endsWith(NAME) && Files.isSymbolicLink(path);
  }
}
