package org.etcdbench.core.util;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Classifies file systems by their names in {@code /proc/mounts}. */
public final class FileSystemTypes {
  private static final Set<String> MEMORY = Set.of("tmpfs", "ramfs");
  private static final Pattern NETWORK =
      Pattern.compile(
          "nfs4?|cifs|smb3|smbfs|ceph|lustre|gpfs|beegfs|afs|fuse\\.(sshfs|glusterfs|ceph-fuse)");

  private FileSystemTypes() {}

  /** Whether any of these comma-separated types keeps its data in memory. */
  public static boolean inMemory(String types) {
    return Stream.of(types.split(",", -1)).anyMatch(MEMORY::contains);
  }

  /** A warning if any of these comma-separated types is a network file system. */
  public static Optional<String> networkWarning(String types) {
    return Stream.of(types.split(",", -1))
        .filter(NETWORK.asMatchPredicate())
        .findFirst()
        .map(
            type ->
                "The data is on a network file system ("
                    + type
                    + "), so syncs measure its server, which members may share; choose a local disk with dir=PATH or --work-dir");
  }
}
