package org.etcdbench.core.cluster.local;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Detaches a stopped member's database from its cluster, as {@code etcdutl snapshot restore} does:
 * it removes the members and resets the index of the last applied raft entry. That tool is not part
 * of the server's package. Keys, history and free pages are not touched.
 *
 * <p>The layout is version 2 of bbolt's format ({@code internal/common} in etcd-io/bbolt). Only
 * meta pages have a checksum, so values can be changed in place.
 */
final class BoltFile {
  private static final int MAGIC = 0xED0CDAED;
  private static final int VERSION = 2;

  // a page: id (8), flags (2), count (2), overflow (4)
  private static final int FLAGS_AT = 8;
  private static final int COUNT_AT = 10;
  private static final int OVERFLOW_AT = 12;
  private static final int HEADER_BYTES = 16;
  private static final short LEAF = 2;

  // a meta page, after the header: magic, version, page size, flags (4 each), root, sequence, free
  // list, high-water mark, transaction (8 each)
  private static final int VERSION_AT = 20;
  private static final int PAGE_SIZE_AT = 24;
  private static final int ROOT_AT = 32;
  private static final int TRANSACTION_AT = 64;
  private static final int META_BYTES = 80;

  // a leaf element: flags, offset of its key, key size, value size (4 each)
  private static final int ELEMENT_BYTES = 16;
  private static final int OFFSET_AT = 4;
  private static final int KEY_SIZE_AT = 8;

  /** A bucket's root (8) and sequence (8). A small bucket has root 0, and its page follows. */
  private static final int BUCKET_BYTES = 16;

  private BoltFile() {}

  /** Detaches the database in place and syncs the file. */
  static void detach(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer meta = newestMeta(channel);
      int pageBytes = meta.getInt(PAGE_SIZE_AT);
      long rootAt = meta.getLong(ROOT_AT) * pageBytes;
      int pages = 1 + read(channel, rootAt, HEADER_BYTES).order(meta.order()).getInt(OVERFLOW_AT);
      ByteBuffer root = read(channel, rootAt, pages * pageBytes).order(meta.order());
      root.putShort(inlinePage(root, "members") + COUNT_AT, (short) 0);
      root.putLong(valueAt(root, inlinePage(root, "meta"), "consistent_index"), 0);
      while (root.hasRemaining()) {
        channel.write(root, rootAt + root.position());
      }
      channel.force(true);
    }
  }

  private static ByteBuffer newestMeta(FileChannel channel) throws IOException {
    ByteBuffer first = meta(channel, 0);
    ByteBuffer second = meta(channel, first.getInt(PAGE_SIZE_AT));
    return first.getLong(TRANSACTION_AT) > second.getLong(TRANSACTION_AT) ? first : second;
  }

  private static ByteBuffer meta(FileChannel channel, long at) throws IOException {
    ByteBuffer page = read(channel, at, META_BYTES).order(ByteOrder.nativeOrder());
    if (page.getInt(HEADER_BYTES) != MAGIC || page.getInt(VERSION_AT) != VERSION) {
      throw new IOException("the file is not a bbolt database of version " + VERSION);
    }
    return page;
  }

  private static ByteBuffer read(FileChannel channel, long at, int bytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(bytes);
    while (buffer.hasRemaining()) {
      if (channel.read(buffer, at + buffer.position()) < 0) {
        throw new IOException("the database is truncated");
      }
    }
    return buffer.flip();
  }

  private static int inlinePage(ByteBuffer root, String bucket) throws IOException {
    int at = valueAt(root, 0, bucket);
    if (root.getLong(at) != 0) {
      throw new IOException("the bucket " + bucket + " is larger than expected");
    }
    return at + BUCKET_BYTES;
  }

  /** The position of a key's value in the leaf page that starts at {@code pageAt}. */
  private static int valueAt(ByteBuffer buffer, int pageAt, String key) throws IOException {
    ByteBuffer wanted = ByteBuffer.wrap(key.getBytes(StandardCharsets.US_ASCII));
    int count = buffer.getShort(pageAt + FLAGS_AT) == LEAF ? buffer.getShort(pageAt + COUNT_AT) : 0;
    for (int i = 0; i < count; i++) {
      int elementAt = pageAt + HEADER_BYTES + i * ELEMENT_BYTES;
      int keyAt = elementAt + buffer.getInt(elementAt + OFFSET_AT);
      int keyBytes = buffer.getInt(elementAt + KEY_SIZE_AT);
      if (buffer.slice(keyAt, keyBytes).equals(wanted)) {
        return keyAt + keyBytes;
      }
    }
    throw new IOException("the database has no entry " + key);
  }
}
