package org.etcdbench.cluster.ssh;

/**
 * The minimum free disk space and memory that each host needs for its member's data.
 *
 * @param databaseBytes on disk
 * @param indexBytes in memory
 */
public record HostNeeds(long databaseBytes, long indexBytes) {
  /** For an empty database. */
  public static final HostNeeds NONE = new HostNeeds(0, 0);

  /** Two preallocated WAL segments of 64 MB, the binary, and room for the first writes. */
  private static final long EMPTY_DISK_BYTES = 256L << 20;

  /** The resident memory of an idle member, rounded up. */
  private static final long EMPTY_MEMORY_BYTES = 64L << 20;

  long diskBytes() {
    return EMPTY_DISK_BYTES + databaseBytes;
  }

  long memoryBytes() {
    return EMPTY_MEMORY_BYTES + indexBytes;
  }
}
