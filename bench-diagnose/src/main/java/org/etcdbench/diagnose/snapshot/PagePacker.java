package org.etcdbench.diagnose.snapshot;

import org.etcdbench.cluster.bolt.BoltFile;

/**
 * Counts the pages that a defragmentation would fill with one bucket's entries. It follows {@code
 * defragdb} in etcd and {@code node.splitIndex} in bbolt. Not thread-safe.
 */
final class PagePacker {
  private static final double FILL_SHARE = 0.9;

  /** A leaf takes this many entries whatever their size, and overflows into further pages. */
  private static final int MIN_ENTRIES = 2;

  /** A bucket up to this share of a page is stored within its parent. */
  private static final double INLINE_SHARE = 0.25;

  private final int pageBytes;
  private long pages;
  private long branchBytes;
  private long leafBytes = BoltFile.HEADER_BYTES;
  private int leafEntries;

  PagePacker(int pageBytes) {
    this.pageBytes = pageBytes;
  }

  void add(BoltFile.Entry entry) {
    if (leafEntries >= MIN_ENTRIES && leafBytes + entry.bytes() > FILL_SHARE * pageBytes) {
      pages += leafPages();
      branchBytes += BoltFile.ELEMENT_BYTES + entry.key().limit();
      leafBytes = BoltFile.HEADER_BYTES;
      leafEntries = 0;
    }
    leafBytes += entry.bytes();
    leafEntries++;
  }

  long bytes() {
    if (pages == 0 && leafBytes <= INLINE_SHARE * pageBytes) {
      return 0;
    }
    return (pages + leafPages() + (long) Math.ceil(branchBytes / (FILL_SHARE * pageBytes)))
        * pageBytes;
  }

  private long leafPages() {
    return (leafBytes + pageBytes - 1) / pageBytes;
  }
}
