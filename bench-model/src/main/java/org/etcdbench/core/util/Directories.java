package org.etcdbench.core.util;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;

/** Checks and creates directories for code that this process will run. */
public final class Directories {
  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rwx------");

  private static final int WRITABLE_BY_ALL = 0x2;
  private static final int STICKY = 0x200;

  private Directories() {}

  /**
   * Whether a program can be written to this directory and then run. It tries a file, because
   * neither a {@code noexec} nor a read-only mount shows in the directory's mode.
   */
  public static boolean takesPrograms(Path directory) {
    try {
      Path probe = probeIn(directory);
      try {
        return Files.isExecutable(Files.setPosixFilePermissions(probe, OWNER_ONLY));
      } finally {
        Files.delete(probe);
      }
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /**
   * Returns {@code <parent>/<prefix>-<user>}, which only this user can use, and creates it if
   * necessary. The name differs between users, because they may share the parent.
   *
   * @throws IOException if it cannot be created, or another user may have prepared it or could
   *     replace it
   */
  public static Path privateIn(Path parent, String prefix) throws IOException {
    Path real = Files.exists(parent) ? parent.toRealPath() : created(parent).toRealPath();
    UserPrincipal user = ownerOfNewFiles(real);
    // in a user namespace, the system's directories do not belong to root
    UserPrincipal system = Files.getOwner(real.getRoot());
    for (Path above = real; above != null; above = above.getParent()) {
      UserPrincipal owner = Files.getOwner(above);
      if (!owner.equals(user) && !owner.equals(system)) {
        throw new IOException("the user " + owner.getName() + " can replace the files in " + above);
      }
      int mode = (Integer) Files.getAttribute(above, "unix:mode");
      if ((mode & WRITABLE_BY_ALL) != 0 && (mode & STICKY) == 0) {
        throw new IOException("any user can replace the files in " + above);
      }
    }
    Path directory = real.resolve(prefix + "-" + user.getName());
    try {
      return Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    } catch (FileAlreadyExistsException e) {
      PosixFileAttributes found =
          Files.readAttributes(directory, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (found.isDirectory()
          && found.owner().equals(user)
          && found.permissions().equals(OWNER_ONLY)) {
        return directory;
      }
      throw new IOException(directory + " is not a directory of this user with mode 0700", e);
    }
  }

  private static Path created(Path directory) throws IOException {
    return Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
  }

  /** Java does not know who the user is without a passwd entry, but a file's owner has the ID. */
  private static UserPrincipal ownerOfNewFiles(Path directory) throws IOException {
    Path probe = probeIn(directory);
    try {
      return Files.getOwner(probe);
    } finally {
      Files.delete(probe);
    }
  }

  private static Path probeIn(Path directory) throws IOException {
    return Files.createTempFile(directory, ".etcd-bench-", ".probe");
  }
}
