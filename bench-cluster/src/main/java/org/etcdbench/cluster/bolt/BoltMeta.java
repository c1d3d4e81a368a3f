package org.etcdbench.cluster.bolt;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A meta page. The first two pages of a file are such, and transactions write them in turn.
 *
 * @param freeListPage negative if no list is stored, which is etcd's default
 * @param pages the size of the database, beyond which the file may have unused space
 */
record BoltMeta(
    ByteOrder order,
    int pageBytes,
    long rootPage,
    long freeListPage,
    long pages,
    long transaction) {
  static final int MIN_PAGE_BYTES = 4 << 10;
  static final int MAX_PAGE_BYTES = 64 << 10;
  static final int BYTES = 80;

  private static final int MAGIC = 0xED0CDAED;
  private static final int VERSION = 2;

  // after the page's header: magic, version, page size, flags (4 each), root, sequence, free list,
  // high-water mark, transaction, checksum (8 each)
  private static final int MAGIC_AT = 16;
  private static final int VERSION_AT = 20;
  private static final int PAGE_SIZE_AT = 24;
  private static final int ROOT_AT = 32;
  private static final int FREE_LIST_AT = 48;
  private static final int PAGES_AT = 56;
  private static final int TRANSACTION_AT = 64;
  private static final int CHECKSUM_AT = 72;

  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  /**
   * The byte order of the machine that wrote a meta page at this position; empty if there is none.
   */
  static Optional<ByteOrder> orderAt(ByteBuffer file, int at) {
    return Stream.of(ByteOrder.LITTLE_ENDIAN, ByteOrder.BIG_ENDIAN)
        .filter(
            order ->
                file.limit() >= at + VERSION_AT
                    && file.duplicate().order(order).getInt(at + MAGIC_AT) == MAGIC)
        .findFirst();
  }

  /** Where a meta page may begin, since the size of a page is known only from a valid one. */
  static IntStream positions() {
    return IntStream.iterate(0, at -> at <= MAX_PAGE_BYTES, at -> Math.max(MIN_PAGE_BYTES, 2 * at));
  }

  /**
   * The valid meta pages, newest first. bbolt needs only one, and so survives a torn write ({@code
   * DB.meta}).
   */
  static List<BoltMeta> valid(ByteBuffer file) throws DamagedFileException {
    Optional<BoltMeta> first = at(file, 0);
    Optional<BoltMeta> second =
        first.isPresent()
            ? at(file, first.get().pageBytes)
            : positions()
                .boxed()
                .flatMap(at -> at(file, at).filter(meta -> meta.pageBytes == at).stream())
                .findFirst();
    if (first.isEmpty() && second.isEmpty()) {
      throw new DamagedFileException("it has no valid meta page of bbolt format " + VERSION);
    }
    return Stream.concat(first.stream(), second.stream())
        .sorted(Comparator.comparingLong(BoltMeta::transaction).reversed())
        .toList();
  }

  private static Optional<BoltMeta> at(ByteBuffer file, int at) {
    if (file.limit() < at + BYTES) {
      return Optional.empty();
    }
    Optional<ByteOrder> order = orderAt(file, at);
    ByteBuffer page = file.slice(at, BYTES).order(order.orElse(ByteOrder.LITTLE_ENDIAN));
    int pageBytes = page.getInt(PAGE_SIZE_AT);
    long pages = page.getLong(PAGES_AT);
    if (order.isEmpty()
        || page.getInt(VERSION_AT) != VERSION
        || page.getLong(CHECKSUM_AT) != checksum(page)
        || pageBytes < MIN_PAGE_BYTES
        || pageBytes > MAX_PAGE_BYTES
        || pages < 0
        || pages > Integer.MAX_VALUE) {
      return Optional.empty();
    }
    return Optional.of(
        new BoltMeta(
            page.order(),
            pageBytes,
            page.getLong(ROOT_AT),
            page.getLong(FREE_LIST_AT),
            pages,
            page.getLong(TRANSACTION_AT)));
  }

  /** FNV-1a. */
  private static long checksum(ByteBuffer page) {
    long hash = FNV_OFFSET;
    for (int i = MAGIC_AT; i < CHECKSUM_AT; i++) {
      hash = (hash ^ Byte.toUnsignedLong(page.get(i))) * FNV_PRIME;
    }
    return hash;
  }
}
