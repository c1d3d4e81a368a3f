package org.etcdbench.core.observe;

/**
 * How far a load may fill one member's database file.
 *
 * @param stopAtBytes the size at which the load must stop
 * @param reserveBytes the space beyond that size for writes that should go into free pages, in case
 *     they do not; 0 if the load does not rely on free pages
 */
public record SizeLimit(long stopAtBytes, long reserveBytes) {

  /** The limit of a file that is expected to grow with each write. */
  public static SizeLimit at(long stopAtBytes) {
    return new SizeLimit(stopAtBytes, 0);
  }

  /**
   * The limit of a file that must not exceed this size. It reserves half of the remaining quota.
   */
  public static SizeLimit withFreePages(long fileBytes, long quotaBytes) {
    return new SizeLimit(fileBytes + 1, Math.max(1, (quotaBytes - fileBytes) / 2));
  }

  public boolean reliesOnFreePages() {
    return reserveBytes > 0;
  }

  /** The room for writes that a file of this size does not show yet. */
  public long freeBytes(long sizeBytes) {
    return Math.max(0, stopAtBytes + reserveBytes - sizeBytes);
  }
}
